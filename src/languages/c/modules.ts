// Finds and resolves the imports of C and C++.
import { textOf } from "../declared.ts";
import {
  anyPath,
  imported,
  plain,
  textsOf,
  type Found,
  type ImportPlace,
  type Modules,
  type Named,
} from "../modules.ts";
import { childAt, type SyntaxNode } from "../syntax.ts";
import { wordSet } from "../red-flags.ts";

export const modules: Modules = {
  namedBy(node, text) {
    return node.type === "preproc_include" ? headerOf(textOf(childAt(node, "path"), text)) : [];
  },
  optionalIn(node, text) {
    if (node.type === "try_statement") return "all";
    return node.type.startsWith("preproc_if") && !guards(node, text) ? "packages" : null;
  },
  // A header in quotes can come from a library too.
  packageOf: ({ name, relative }) => (relative ? name : (name.split("/")[0] ?? name)),
  resolve,
};

/** `#ifndef A_H` above `#define A_H`: a header that is read once. */
const guards = (node: SyntaxNode, text: string): boolean =>
  /^#\s*(?:ifndef|if\s+!\s*defined)[\s(]*(\w+)\)?[^\S\n]*\n\s*#\s*define\s+\1\b/.test(
    text.slice(node.start, node.end),
  );

const headerOf = (path: string): readonly Named[] =>
  path.startsWith("<")
    ? imported(/^<([^<>\n]+)>$/.exec(path)?.[1] ?? null, false)
    : imported(/^"([^"\n]+)"$/.exec(path)?.[1] ?? null, true);

/** Headers that a build makes. */
const madeHeader = /config|version|^(?:moc|ui|qrc)_|\.pb\.h|generated|\.tab\.h|\.inc$/i;

const builds = new RegExp(
  "^(?:CMakeLists\\.txt|meson\\.build|configure(?:\\.ac|\\.in)?|(?:GNU)?[Mm]akefile.*|SConstruct|" +
    "conanfile\\.\\w+|vcpkg\\.json|(?:BUILD|WORKSPACE|MODULE)(?:\\.bazel)?)$|" +
    "\\.(?:cmake|mk|am|pro|gyp|pc\\.in|bzl)$",
);

/** In quotes: a file of the repository. In angle brackets: of a system or a library, too. */
function resolve({ name, relative }: Named, place: ImportPlace): Found {
  if (madeHeader.test(name)) return null;
  if (!relative && isStandard(name)) return true;
  const last = name.slice(name.lastIndexOf("/") + 1);
  const own = anyPath(place, (path) => {
    const file = path.slice(path.lastIndexOf("/") + 1);
    return file === last || file === `${last}.in` || file === `${last}.cmake`;
  });
  if (own || relative) return own;
  const manifests = textsOf(place, builds).map(plain);
  if (manifests.length === 0) return null;
  const library = plain(name.replace(/\/.*|\.\w+$/g, ""));
  return manifests.some((text) => text.includes(library));
}

/** Folders of operating systems and their tools, and headers of Windows and Qt. */
const systems = new RegExp(
  "^(?:sys|linux|asm|asm-generic|net|netinet|netinet6|netpacket|arpa|rpc|bits|mach|mach-o|" +
    "machine|malloc|os|libkern|experimental|ext|sanitizer|valgrind|" +
    "[A-Z]\\w+)/|^Q[A-Z]\\w*$|^(?:win|ws2|mm|sh|shl|db)\\w*\\.h$",
);

const isStandard = (name: string): boolean =>
  standardLibrary.has(name.replace(/\.h$/, "")) || systems.test(name) || /^c[a-z]+$/.test(name);

/** Without `.h`: of C, C++, POSIX, Linux, BSD, macOS, Windows and compilers. */
const standardLibrary = wordSet([
  "accctrl aclapi aio algorithm alloca altivec any argp argz arm_acle arm_neon array assert",
  "atomic AvailabilityMacros barrier bcrypt bit bitset byteswap charconv chrono codecvt compare",
  "complex concepts condition_variable copyfile coroutine cpio cpuid crtdbg crypt ctype curses",
  "cxxabi DbgHelp dbghelp deque direct dirent dlfcn elf emmintrin endian err errno error event",
  "exception execinfo execution expected fcntl features fenv filesystem flat_map flat_set float",
  "fmtmsg fnmatch format forward_list fstream fts ftw functional future generator getopt glob",
  "grp hwy iconv ifaddrs immintrin initializer_list intrin intsafe inttypes io iomanip ios",
  "iosfwd iostream iso646 istream jni kvm langinfo latch libgen libintl libproc limits link",
  "linux list locale malloc malloc_np map math mcheck mdspan memory memory_resource mntent",
  "monetary mqueue mutex ncurses ndbm netdb new nl_types nmmintrin ntsecapi numbers numeric",
  "objbase obstack optional ostream paths pmmintrin poll port print printf process psapi",
  "pthread pthread_np pty pwd Python queue random ranges ratio re_comp regex resolv sal sched",
  "scoped_allocator search semaphore set setjmp sgtty shadow shared_mutex shellapi shlobj",
  "Shlwapi shlwapi signal smmintrin source_location span spanstream spawn sstream stack",
  "stacktrace stdalign stdarg stdatomic stdbit stdbool stdckdint stddef stdexcept stdfloat",
  "stdint stdio stdio_ext stdlib stdnoreturn stop_token streambuf string string_view strings",
  "stropts strsafe synchapi syncstream syscall sysexits syslog system_error tar",
  "TargetConditionals tchar term termcap termio termios tgmath thread threads time tlhelp32",
  "tmmintrin tuple type_traits typeindex typeinfo uchar ucontext ulimit unistd unordered_map",
  "unordered_set unwind urlmon util utility utime utmp utmpx valarray values varargs variant",
  "vector version wait wchar wctype wincrypt Windows windows winhttp winsock winsock2 wmmintrin",
  "wordexp ws2tcpip wtypes x86intrin xlocale xmmintrin",
]);
