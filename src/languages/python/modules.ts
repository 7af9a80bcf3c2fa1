// Finds and resolves the imports of Python.
import { textOf } from "../declared.ts";
import {
  anyPath,
  folderOf,
  has,
  imported,
  joined,
  plain,
  textsOf,
  type Found,
  type ImportPlace,
  type Modules,
  type Named,
} from "../modules.ts";
import { childAt } from "../syntax.ts";
import { wordSet } from "../red-flags.ts";

export const modules: Modules = {
  namedBy(node, text) {
    if (node.type === "import_statement") {
      const names = node.children.filter((child) => child.field === "name");
      return names.flatMap((one) => imported(textOf(childAt(one, "name") ?? one, text), false));
    }
    if (node.type !== "import_from_statement") return [];
    const name = textOf(childAt(node, "module_name"), text);
    return imported(name, name.startsWith("."));
  },
  optionalIn: (node) => (node.type === "try_statement" ? "all" : null),
  packageOf: ({ name, relative }) => (relative ? null : (name.split(".")[0] ?? name)),
  resolve,
};

/** What a manifest calls packages whose modules have another name. */
const otherNames: Readonly<Record<string, string>> = {
  bs4: "beautifulsoup",
  Crypto: "pycrypto",
  cv2: "opencv",
  dateutil: "dateutil",
  docx: "pythondocx",
  dotenv: "dotenv",
  fitz: "pymupdf",
  gi: "pygobject",
  git: "gitpython",
  jwt: "jwt",
  magic: "pythonmagic",
  MySQLdb: "mysqlclient",
  OpenSSL: "pyopenssl",
  PIL: "pillow",
  pkg_resources: "setuptools",
  pptx: "pythonpptx",
  serial: "pyserial",
  skimage: "scikitimage",
  sklearn: "scikitlearn",
  yaml: "yaml",
  zmq: "zmq",
};

const pythonManifests = new RegExp(
  "^(?:requirements.*\\.(?:txt|in)|constraints.*\\.txt|pyproject\\.toml|setup\\.(?:py|cfg)|" +
    "Pipfile(?:\\.lock)?|environment.*\\.ya?ml|(?:poetry|uv|pdm)\\.lock|tox\\.ini|noxfile\\.py)$",
);

function resolve({ name, relative }: Named, place: ImportPlace): Found {
  if (relative) return besidePython(name, place);
  const top = name.split(".")[0] ?? name;
  if (standardLibrary.has(top)) return true;
  const own = (path: string): boolean =>
    path.split("/").some((part) => part === top || part.split(".")[0] === top);
  if (anyPath(place, own)) return true;
  const manifests = textsOf(place, pythonManifests).map(plain);
  if (manifests.length === 0) return null;
  const called = plain(Object.hasOwn(otherNames, top) ? (otherNames[top] ?? top) : top);
  return manifests.some((text) => text.includes(called));
}

function besidePython(name: string, place: ImportPlace): Found {
  const dots = /^\.+/.exec(name)?.[0].length ?? 0;
  const folder = joined(folderOf(place.path), "../".repeat(dots - 1));
  if (folder === null) return false;
  const module = name.slice(dots).replaceAll(".", "/");
  if (module === "") return true;
  const target = folder === "" ? module : `${folder}/${module}`;
  if (["py", "pyi", "pyx", "so"].some((ending) => has(place, `${target}.${ending}`))) return true;
  return anyPath(place, (path) => path.startsWith(`${target}/`) || path.startsWith(`${target}.`));
}

/** Top level names; ones that newer versions took away are kept. */
const standardLibrary = wordSet([
  "__future__ __main__ _thread abc aifc annotationlib antigravity argparse array ast asynchat",
  "asyncio asyncore atexit audioop base64 bdb binascii bisect builtins bz2 cProfile calendar cgi",
  "cgitb chunk cmath cmd code codecs codeop collections colorsys compileall compression",
  "concurrent configparser contextlib contextvars copy copyreg crypt csv ctypes curses",
  "dataclasses datetime dbm decimal difflib dis distutils doctest email encodings ensurepip enum",
  "errno faulthandler fcntl filecmp fileinput fnmatch formatter fractions ftplib functools gc",
  "genericpath getopt getpass gettext glob graphlib grp gzip hashlib heapq hmac html http idlelib",
  "imaplib imghdr imp importlib inspect io ipaddress itertools json keyword lib2to3 linecache",
  "locale logging lzma mailbox mailcap marshal math mimetypes mmap modulefinder msilib msvcrt",
  "multiprocessing netrc nis nntplib nt ntpath nturl2path numbers opcode operator optparse os",
  "ossaudiodev parser pathlib pdb pickle pickletools pipes pkgutil platform plistlib poplib posix",
  "posixpath pprint profile pstats pty pwd py_compile pyclbr pydoc pydoc_data pyexpat queue",
  "quopri random re readline reprlib resource rlcompleter runpy sched secrets select selectors",
  "shelve shlex shutil signal site smtpd smtplib sndhdr socket socketserver spwd sqlite3",
  "sre_compile sre_constants sre_parse ssl stat statistics string stringprep struct subprocess",
  "sunau symbol symtable sys sysconfig syslog tabnanny tarfile telnetlib tempfile termios test",
  "textwrap this threading time timeit tkinter token tokenize tomllib trace traceback",
  "tracemalloc tty turtle turtledemo types typing unicodedata unittest urllib uu uuid venv",
  "warnings wave weakref webbrowser winreg winsound wsgiref xdrlib xml xmlrpc zipapp zipfile",
  "zipimport zlib zoneinfo",
]);
