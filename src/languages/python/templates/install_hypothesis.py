# Installs Hypothesis outside the environment of the repository, so that its tests and versions stay
# as they are. An older Python gets the last version that supports it.
import glob, os, sys, sysconfig

bundled = glob.glob(sysconfig.get_path("stdlib") + "/ensurepip/_bundled/pip-*.whl")
bundled += glob.glob("/usr/share/python-wheels/pip-*.whl")
pip = [sys.executable, "-I", *([bundled[0] + "/pip"] if bundled else ["-m", "pip"])]

os.environ.pop("PIP_NO_INDEX", None)
os.execv(pip[0], [*pip, "install", "--only-binary=:all:", "--no-cache-dir", "--retries=1",
                  "--disable-pip-version-check", "--target", os.path.expanduser("~/.quorum-hypothesis"), "hypothesis<=6.150.0"])
