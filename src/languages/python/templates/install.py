# Builds .venv in the install sandbox, from the plan that install.ts passes as the argument.
#
# The packages of the repository are installed first, in editable mode, and then left out of every
# resolution, so that a copy from a registry cannot replace them. Unless scripts may use the
# network, a dependency without a wheel is left out as well: it is built later, or only named.
#
# For a later build, its archive and its build environment go to a folder in ~/.python-sources.
# uv would run the code of a source package to learn its requirements, so it is told them in
# advance, from the metadata in the archive. No code of the package runs during this download.
import ast, contextlib, email, glob, hashlib, json, os, re, shutil, subprocess, sys, sysconfig
import tarfile, tempfile, urllib.request, zipfile
from pathlib import Path

plan = json.loads(sys.argv[1])
venv, tools = Path(".venv").absolute(), Path.home() / ".python-tools"
scratch = tempfile.TemporaryDirectory(dir=Path.home())
uv, excluded, unbuilt = tools / "bin/uv", set(), {}
builds_later = plan["scripts"] == "offline"
wheels = [] if plan["scripts"] is True else ["--only-binary=:all:"]
os.environ.pop("PIP_NO_INDEX", None)
os.environ.update(
    VIRTUAL_ENV=str(venv), UV_PYTHON=str(venv), UV_CACHE_DIR=scratch.name + "/cache",
    UV_OFFLINE="0", UV_PYTHON_DOWNLOADS="never", UV_NO_WRAP="1", PYTHONDONTWRITEBYTECODE="1")

def run(*words, check=True, **options):
    done = subprocess.run(words, capture_output=True, text=True, errors="replace", **options)
    if check and done.returncode: sys.exit(done.stdout + done.stderr)
    return done

def normal(name): return re.sub(r"[-_.]+", "-", name.strip()).lower()

def saved(name, lines):
    path = Path(scratch.name, name)
    path.write_text("\n".join(lines))
    return path

def without_builds(attempt):
    while True:
        done = attempt()
        if done.returncode == 0: return done
        found = re.findall(
            r"Wheels are required for .([\w.-]+)|"
            r"Distribution .([\w.-]+)(?:==(\S+))?.* no binary distribution", done.stderr)
        versions = {normal(one or other): version for one, other, version in found}
        names = sorted(set(versions) - excluded)
        if not names: sys.exit(done.stderr)
        for name in names:
            if not builds_later: print("Not installed, needs a build:", name, flush=True)
            unbuilt[name] = versions[name]
        excluded.update(names)

def never(names): return saved("overrides.txt", [name + '; python_version < "0"' for name in names])

def try_install(lines, *options):
    return run(uv, "pip", "install", *wheels, "--override", never(excluded), *options, "-r", "-",
               input="\n".join(lines), check=False)

store, sources = Path.home() / ".python-sources", {}

def read_archive(path):
    if zipfile.is_zipfile(path):
        archive = zipfile.ZipFile(path)
        members = {name: lambda name=name: archive.read(name) for name in archive.namelist()}
    else:
        archive = tarfile.open(path)
        members = {one.name: lambda one=one: archive.extractfile(one).read()
                   for one in archive if one.isfile()}
    def read(pattern):
        found = [name for name in members if re.fullmatch(r"(?:\./)?[^/]+/" + pattern, name)]
        return members[min(found, key=len)]().decode(errors="replace") if found else ""
    return read

# Before version 2.2 of the metadata, setuptools wrote them only to requires.txt.
def requirements_in(read):
    metadata = email.message_from_string(read("PKG-INFO"))
    lines, conditions = metadata.get_all("Requires-Dist", []), []
    for line in [] if lines else read(r"(?:[^/]+/)?[^/]+\.egg-info/requires\.txt").splitlines():
        if line.startswith("["):
            extra, _, marker = line.strip("[] ").partition(":")
            conditions = ['extra == "%s"' % extra] * bool(extra) + ["(%s)" % marker] * bool(marker)
        elif line.strip():
            lines.append(line + (" ; " + " and ".join(conditions) if conditions else ""))
    return lines

array = r"""\s*=\s*(\[(?:"[^"\n]*"|'[^'\n]*'|#.*\n|[^]"'#])*\])"""

# Python has had a TOML parser only since 3.11.
def table_in(read, name):
    found = re.search(r"(?ms)^\[%s\](.*?)(?=^\[|\Z)" % re.escape(name), read(r"pyproject\.toml"))
    return found[1] if found else ""

def list_in(read, table, key):
    declared = re.search(r"(?m)^\s*" + re.escape(key) + array, table_in(read, table))
    return ast.literal_eval(declared[1]) if declared else None

def setup_list_in(read, key):
    lines = []
    for found in re.findall(r"(?i)\b" + key + array, read(r"setup\.py")):
        with contextlib.suppress(ValueError, SyntaxError): lines += ast.literal_eval(found)
    listed = re.search(r"(?m)^" + key + r" *=(.*(?:\n[ \t]+.*)*)", read(r"setup\.cfg"))
    return lines + (listed[1].splitlines() if listed else [])

# uv would build a requirement that is a folder, and so run its code.
def from_registry(line):
    return re.fullmatch(r"\w[\w.-]*\s*(\[.*?\])?\s*([<>=!~;(#].*)?", line.strip())

def make_build_environment(folder, read):
    lines = list_in(read, "build-system", "requires")
    lines = ["setuptools", "wheel"] if lines is None else lines
    run(uv, "venv", "--no-project", "--python", sys.executable, folder / "env")
    run(uv, "pip", "install", "--python", folder / "env", "--only-binary=:all:", "-r", "-",
        input="\n".join(filter(from_registry, lines + setup_list_in(read, "setup_requires"))))

# Both uv.lock and pylock.toml have these entries.
def packages_in(lock):
    value = lambda pattern, text: (re.search("(?m)" + pattern, text) or [None, None])[1]
    return [dict(name=value('^name = "(.+)"', one), version=value('^version = "(.+)"', one),
                 url=value('^sdist = .*?url = "(.+?)"', one),
                 sha256=value(r"^sdist = .*sha256\W+(\w+)", one))
            for one in re.split(r"\n\[\[packages?\]\]", lock)[1:]]

def download_source(package, pinned_hashes=()):
    folder = store / package["name"]
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    if not package["url"]: sys.exit("error: its source package is not in a registry")
    archive = folder / Path(urllib.parse.urlsplit(package["url"]).path).name
    with urllib.request.urlopen(package["url"]) as response: archive.write_bytes(response.read())
    digest = hashlib.sha256(archive.read_bytes()).hexdigest()
    if package["sha256"] not in (None, digest) or (pinned_hashes and digest not in pinned_hashes):
        sys.exit("error: hash mismatch for " + archive.name)
    read = read_archive(archive)
    sources[package["name"]] = dict(package, requires=requirements_in(read))
    make_build_environment(folder, read)

# The tests may not need the package, so the install goes on and names it.
@contextlib.contextmanager
def leaving_out(names):
    try: yield
    except (SystemExit, Exception) as error:
        for name in sorted(names):
            shutil.rmtree(store / name, ignore_errors=True)
            print("Build failed: %s\n%s" % (name, error), flush=True)

# A requirement from git or from an archive's URL has no metadata before its build. It is downloaded
# here, kept from uv, and replaced by the requirements that its files state plainly.
remote_line = re.compile(
    r"\s*(?:-e\s*|--editable[ =]\s*)?(?:(?P<name>[\w.-]+)\s*(?:\[(?P<extras>.*?)\])?\s*@\s*)?"
    r"(?P<url>(?:git\+|https?://)\S*[^\s;])\s*(?:;(?P<marker>.*?))?\s*(?:\s(?:--hash|#).*)?")
remotes = set()

def applies(marker):
    sys.path += bundled
    from pip._vendor.packaging.markers import Marker
    return Marker(marker.strip()).evaluate({"extra": ""})

def clone(url, folder):
    path, _, ref = url.path.partition("@")
    git = lambda *words, **options: run("git", "-C", folder, *words, **options)
    # A build may take its version from the tags.
    git("clone", "--no-checkout", "--filter=blob:none", "--",
        "%s://%s%s" % (url.scheme[len("git+"):], url.netloc, path), ".")
    is_fetched = ref and git("fetch", "origin", "--", ref, check=False).returncode == 0
    git("checkout", "--detach", "FETCH_HEAD" if is_fetched else ref or "HEAD")
    git("submodule", "update", "--init", "--recursive", check=False)
    def read(pattern):
        file = folder / pattern.replace("\\", "")
        return file.read_text(errors="replace") if file.is_file() else ""
    return read

def download_archive(url, folder, hashes):
    archive = folder / "archive"
    with urllib.request.urlopen(url.geturl()) as response: archive.write_bytes(response.read())
    if hashes and hashlib.sha256(archive.read_bytes()).hexdigest() not in hashes:
        sys.exit("error: hash mismatch for " + url.geturl())
    return read_archive(archive)

def stated_requirements(read, extras):
    lines = list_in(read, "project", "dependencies") or setup_list_in(read, "install_requires")
    if not lines and "requirements.txt" in read(r"setup\.py") + read(r"pyproject\.toml"):
        lines = read(r"requirements\.txt").splitlines()
    for extra in extras: lines += list_in(read, "project.optional-dependencies", extra) or []
    poetry = table_in(read, "tool.poetry.dependencies")
    lines += re.findall(r"(?m)^(?!python\b)([\w.-]+) *=(?!.*optional *= *true)", poetry)
    return [line for line in lines if from_registry(line) or remote_line.fullmatch(line)]

# Returns the lines that uv installs in its place.
def download_remote(found):
    url = urllib.parse.urlsplit(found["url"])
    options = dict(urllib.parse.parse_qsl(url.fragment))
    name, _, extras = options.get("egg", "").rstrip("]").partition("[")
    repository = re.match(r"/(?:[^/]+/)?([\w.-]+?)(?:\.git)?(?:[/@]|$)", url.path)
    name = normal(found["name"] or name or (repository[1] if repository else url.hostname))
    is_wheel, folder = url.path.endswith(".whl"), store / name
    if name in remotes: return []
    if not is_wheel:
        remotes.add(name)
        excluded.add(name)
        if not builds_later: return print("Not installed, needs a build:", name, flush=True) or []
    try:
        if is_wheel:
            with urllib.request.urlopen(found["url"]): return [found[0]]
        (folder / "remote").mkdir(parents=True)
        hashes = re.findall(r"sha256[:=](\w+)", found[0])
        if url.scheme.startswith("git+"): read_top = clone(url, folder / "remote")
        else: read_top = download_archive(url, folder / "remote", hashes)
    except (SystemExit, Exception) as error:
        shutil.rmtree(folder, ignore_errors=True)
        print("Not downloaded: %s from %s\n%s" % (name, found["url"], error), flush=True)
        return []
    inner = options.get("subdirectory", ".")
    (folder / "subdirectory").write_text(inner)
    read = lambda pattern: read_top(re.escape(inner + "/") * (inner != ".") + pattern)
    with leaving_out([name]):
        make_build_environment(folder, read)
        return stated_requirements(read, re.findall(r"[\w.-]+", found["extras"] or extras))
    return []

def without_remotes(lines, with_requirements=True):
    if plan["scripts"] is True: return lines
    kept = []
    for line in "\n".join(lines).replace("\\\n", " ").splitlines():
        found = remote_line.fullmatch(line)
        if not found: kept.append(line)
        elif not found["marker"] or applies(found["marker"]):
            instead = download_remote(found)
            if instead == [line]: kept.append(line)
            elif with_requirements: kept += without_remotes(instead)
    return kept

# The same requirements as lines, from uv.lock.
def locked_remotes():
    for one in Path("uv.lock").read_text().split("\n[[package]]")[1:]:
        source = re.search(r'(?m)^source = { (git|url) = "([^"?#]+)[^"#]*#?(\w*)"(.*)', one)
        if not source or source[2].endswith(".whl"): continue
        name, (kind, url, commit, _) = re.search(r'name = "(.+)"', one)[1], source.groups()
        inner = re.search(r'subdirectory(?:=| = ")([^"&#]+)', source[0])
        options = ["subdirectory=" + inner[1]] if inner else []
        options += ["sha256=" + digest for digest in re.findall(r"sha256:(\w+)", one)]
        url = "git+%s@%s" % (url, commit) if kind == "git" else url
        yield "%s @ %s#%s" % (name, url, "&".join(options))

def try_resolve(lines, options):
    entry = '[[dependency-metadata]]\nname = "%s"\nrequires-dist = %s'
    Path(scratch.name, "uv").mkdir(exist_ok=True)
    saved("uv/uv.toml", [entry % (name, json.dumps(sources.get(name, {}).get("requires", [])))
                         for name in unbuilt])
    return run(uv, "pip", "compile", "--format=pylock.toml", *wheels, *options, "-",
               *["--no-binary=" + name for name in unbuilt],
               "--override", never(excluded - set(unbuilt)), input="\n".join(lines),
               env=dict(os.environ, XDG_CONFIG_HOME=scratch.name), check=False)

# Returns the versions of all packages, among them those that only source packages need.
def resolve_with_sources(lines, options):
    files = [Path(one).read_text(errors="replace") for one in plan["files"] if Path(one).is_file()]
    stated = "\n".join(lines + files).replace("\\\n", " ").splitlines()
    tried = set()
    while True:
        packages = packages_in(without_builds(lambda: try_resolve(lines, options)).stdout)
        new = [one for one in packages
               if one["name"] in unbuilt and (one["name"], one["version"]) not in tried]
        if not new: return ["%(name)s==%(version)s" % one for one in packages if one["version"]]
        for one in new:
            tried.add((one["name"], one["version"]))
            own = [line for line in stated if normal(re.match(r"[\w.-]*", line)[0]) == one["name"]]
            with leaving_out([one["name"]]):
                download_source(one, re.findall(r"sha256:(\w+)", " ".join(own)))

def install(lines, *options):
    known, lines = set(unbuilt), without_remotes(lines, "--no-deps" not in options)
    without_builds(lambda: try_install(lines, *options))
    if not builds_later or set(unbuilt) == known: return
    with leaving_out(set(unbuilt) - known):
        pins = resolve_with_sources(lines, options)
        without_builds(lambda: try_install(lines + pins, *options))


bundled = glob.glob(sysconfig.get_path("stdlib") + "/ensurepip/_bundled/pip-*.whl")
bundled += glob.glob("/usr/share/python-wheels/pip-*.whl")
pip = [sys.executable, "-I", *([bundled[0] + "/pip"] if bundled else ["-m", "pip"])]

def install_uv():
    done = run(*pip, "install", "--only-binary=:all:", "--no-cache-dir", "--target", tools,
               "--disable-pip-version-check", "uv" + plan["uv"], check=False)
    if "No module named pip" in done.stderr:
        sys.exit("error: pip was not found. Install it on the host, such as with python3-venv.")
    if done.returncode: sys.exit(done.stderr)

def installed():
    return [email.message_from_bytes(one.read_bytes()) for one in site.glob("*.dist-info/METADATA")]

def install_own():
    committed = set(Path().rglob("*.so"))
    for folder in plan["folders"]:
        done = try_install(["-e ./" + folder], "--no-deps")
        own = re.search(r"Failed to build .([\w.-]+) @ file:.*\s+.* is disabled", done.stderr)
        if own: done = try_install(["-e ./" + folder], "--no-deps", "--no-binary", own[1])
        # Poetry's backend writes such metadata for ranges with `||`. Its lockfile is enough.
        if (plan["manager"], folder) == ("poetry", ".") and "invalid metadata" in done.stderr:
            continue
        # An application often has a [project] table without being a package that can be built.
        if done.returncode and "discovered in a flat-layout" not in done.stderr:
            sys.exit(done.stderr)
    # Tests must not load extension modules that were compiled from the base's sources.
    for built in set(Path().rglob("*.so")) - committed: built.unlink()
    roots = [os.path.abspath(one) for one in plan["roots"]]
    (site / "00-tree.pth").write_text("\n".join(roots) + "\n")
    excluded.update(normal(one["Name"]) for one in installed())

# Only the built metadata has what setup.py computes. Extras can include other extras.
def with_metadata(lines, in_files, metadata):
    offered = metadata.get_all("Provides-Extra", [])
    matching = lambda pattern: [one for one in offered if re.match(pattern, one)]
    extras = matching(r"{{forTests}}") or matching(r"{{forDevelopment}}")
    extras = set(map(normal, extras + plan["extras"]))
    declared, marker = metadata.get_all("Requires-Dist", []), r"extra *== *.([\w.-]+)."
    for line in (lines + in_files + declared) * len(offered):
        found = re.match(r"(?:-e *|--editable[ =])?([\w.-]+)/? *\[(.*?)\]", line)
        if not found or (found[1] != "." and normal(found[1]) not in excluded): continue
        if extras.issuperset(map(normal, re.findall(marker, line))):
            extras.update(map(normal, found[2].split(",")))
    decide = lambda found: 'python_version %s "0"' % (">" if normal(found[1]) in extras else "<")
    lines = [line for line in lines if not re.match(r"(-e *)?\.(\[|$)", line)]
    return lines + [re.sub(marker, decide, line) for line in declared]

def from_pip():
    lines = plan["lines"]
    files = {file: file.read_text(errors="replace").splitlines()
             for file in map(Path, plan["files"]) if file.is_file()}
    for metadata in installed(): lines = with_metadata(lines, sum(files.values(), []), metadata)
    for file, stated in files.items():
        if any(map(remote_line.fullmatch, stated)):
            file.write_text("\n".join(without_remotes(stated)))
    install(lines)

def from_uv():
    without_remotes(list(locked_remotes()), with_requirements=False)
    without_builds(lambda: run(
        uv, "sync", "--frozen", "--inexact", "--all-packages", "--no-install-workspace",
        *plan["options"], *(["--no-build"] if wheels else []),
        *["--no-install-package=" + name for name in excluded], check=False))
    for one in packages_in(Path("uv.lock").read_text()) if builds_later else []:
        if one["name"] not in unbuilt or unbuilt[one["name"]] not in ("", one["version"]): continue
        with leaving_out([one["name"]]): download_source(one)

# As with uv, the lockfile decides even if it is older than the manifest. The export still fails if
# it lacks a package, or has a version that the manifest excludes.
frozen_poetry = """from poetry.console.application import main
from poetry.packages.locker import Locker
Locker.is_fresh = lambda _: True
raise SystemExit(main())"""

def from_poetry():
    home = tools / "poetry"
    run(uv, "venv", "--no-project", "--python", sys.executable, home)
    run(uv, "pip", "install", "--no-config", "--python", home, "--only-binary=:all:",
        "poetry", "poetry-plugin-export")
    (tools / "bin/poetry").symlink_to(home / "bin/poetry")
    pins = saved("pins.txt", [])
    run(home / "bin/python", "-Ic", frozen_poetry, "export", "--output", pins, *plan["options"])
    install(pins.read_text().splitlines(), "--no-deps")

# Tests have no network, so tox and nox run their commands in this environment.
launchers = {
    "tox": (["tox", "tox-current-env"], "--current-env --no-provision --runner current-env"),
    "nox": (["nox"], "--no-venv --no-install"),
}

def install_additions():
    present = {normal(one["Name"]): one["Version"] for one in installed()}
    present.update((name, one["version"]) for name, one in sources.items())
    pins = saved("pins.txt", map("==".join, present.items()))
    missing = lambda line: normal(re.match(r"[\w.-]*", line)[0]) not in present
    install(list(filter(missing, plan["additions"])), "-c", pins)
    for name in plan["tools"]:
        packages, options = launchers[name]
        # The detected test commands work without them.
        if try_install(packages, "-c", pins).returncode or name in excluded: continue
        launcher = '#!/bin/sh\nexec python3 -m %s %s "$@"\n' % (name, options)
        (venv / "bin" / name).write_text(launcher)

# Each in an environment of its own. One that is missing afterwards is reported, and not used.
def install_style():
    env = dict(os.environ, UV_TOOL_DIR=str(tools / "style"), UV_TOOL_BIN_DIR=str(tools / "bin"))
    for line in plan["style"]:
        if any((one / "bin" / line.split("=")[0]).exists() for one in (venv, tools)): continue
        run(uv, "tool", "install", "--no-build", "--compile-bytecode", "--python", sys.executable,
            line, check=False, env=env)

with scratch:
    install_uv()
    run(uv, "venv", "--no-project", "--python", sys.executable, venv)
    site = next(venv.glob("lib/*/site-packages"))
    install_own()
    {"pip": from_pip, "uv": from_uv, "poetry": from_poetry}[plan["manager"]]()
    install_additions()
    install_style()
