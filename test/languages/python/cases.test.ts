// Which cases of a test file in Python an edit cannot have changed.
import { expect, it } from "vitest";
import { disableCases, untouchedCases } from "../../../src/languages/python/cases.ts";

const before = `from shop import (
    cart,
    price,
)


@pytest.fixture
def test_client():
    return client.patch("/")


def test_top():
    assert cart()


class CartTest(TestCase):
    limit = 3

    def setUp(self):
        self.cart = cart()

    @parameterized(
        [1, 2],
    )
    def test_count(self, n):
        assert n

    async def test_empty(self):
        assert not self.cart, """
# Title

        """
`;
const all = ["test_top", "test_count", "test_empty"];
const edit = (old: string, now: string): string => before.replace(old, now);
const append = (text: string): string => `${before}\n${text}\n`;

it.each([
  ["a new case", append("    def test_new(self):\n        pass"), all],
  ["a new class with a setUp", append("class New(TestCase):\n    def setUp(self): pass"), all],
  ["a new helper", append("    def sum(self): pass\n    def test_new(self): self.sum()"), all],
  ["a new import", edit("    cart,\n", "    cart,\n    patch,\n") + "def test_new(): patch()", all],
  ["a new constant", append("ROWS = [1]\ndef test_new(): ROWS"), all],
  ["a changed title in a string", edit("# Title", "## Title"), ["test_top", "test_count"]],
  ["a lost line in a string", edit("Title\n\n", "Title\n"), ["test_top", "test_count"]],
  ["a changed fixture with the name of a case", edit('patch("/")', 'get("/")'), []],
  ["a method that only a base class calls", append("    def _fixture_setup(self): pass"), []],
  ["a class that inherits the cases", append('class New(CartTest):\n    store = "redis"'), []],
  ["a comment", edit("    limit", "    # Enough.\n    limit"), all],
  ["a changed case", edit("assert not self", "assert self"), ["test_top", "test_count"]],
  ["a changed decorator", edit("[1, 2]", "[1]"), ["test_top", "test_empty"]],
  ["a new decorator", edit("def test_top", "@skip\ndef test_top"), ["test_count", "test_empty"]],
  ["a function in a case", edit("t cart()\n", "t cart()\n    def f(): pass\n"), all.slice(1)],
  ["a case that calls another", append("def test_new():\n    test_top()"), all.slice(1)],
  ["a changed setUp", edit("self.cart = cart()", "self.cart = []"), []],
  ["a new tearDown", append("    def tearDown(self):\n        pass"), []],
  ["a changed attribute", edit("limit = 3", "limit = 4"), []],
  ["another base class", edit("(TestCase)", "(Other)"), []],
  ["a fixture for all", append("@fixture(autouse=True)\ndef quiet():\n    pass"), []],
  ["a mark for all", append("pytestmark = skip"), []],
  ["a function that hides an import", append("def price():\n    return 1"), []],
  ["an import that hides another", append("from fake import price"), []],
  ["an import of every name", append("from fake import *"), []],
])("after %s", (_, after, untouched) => {
  expect(untouchedCases(before, after)).toEqual(untouched);
  const withReturns = (text: string): string => text.replaceAll("\n", "\r\n");
  expect(untouchedCases(withReturns(before), withReturns(after))).toEqual(untouched);
});

it("disables only the named cases", () => {
  const names = disableCases(before, ["test_top", "test_empty", "test_c"]).match(/\w*test_\w+/gu);
  expect(names).toEqual(["test_client", "_test_top", "test_count", "_test_empty"]);
});
