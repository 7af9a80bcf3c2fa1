// nock, switched on by a file's first mock and off after that file. While it is on, it parses every
// request again, which slows down the flows over the forge by a seventh.
import realNock from "nock";

realNock.restore();

function mock(...args: Parameters<typeof realNock>) {
  if (!realNock.isActive()) {
    realNock.activate();
    realNock.disableNetConnect();
    realNock.enableNetConnect(/^(127\.0\.0\.1|localhost|\[::1\])(:|$)/);
  }
  return realNock(...args);
}

const { cleanAll, isActive, pendingMocks, restore } = realNock;

export const nock = Object.assign(mock, { cleanAll, isActive, pendingMocks, restore });
