// The programs for dependencies that have no wheel: one downloads them, the other builds them
// without a network. A folder in ~/.python-sources holds one archive and its build environment.

/**
 * A part of the installer. uv would run a source package's code to learn its requirements, so it is
 * told them in advance, from the metadata in the archive. No code of the package runs here.
 */
export const downloadSources = String.raw`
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

def build_requirements_in(read):
    # Python has had a TOML parser only since 3.11.
    table = re.split(r"(?m)^\[build-system\]", read(r"pyproject\.toml"))[1:]
    array = r"""\s*=\s*(\[(?:"[^"\n]*"|'[^'\n]*'|#.*\n|[^]"'#])*\])"""
    declared = re.search(r"(?m)^\s*requires" + array, table[0]) if table else None
    lines = ast.literal_eval(declared[1]) if declared else ["setuptools", "wheel"]
    for found in re.findall(r"(?i)\bsetup_requires" + array, read(r"setup\.py")):
        with contextlib.suppress(ValueError, SyntaxError): lines += ast.literal_eval(found)
    listed = re.search(r"(?m)^setup_requires *=(.*(?:\n[ \t]+.*)*)", read(r"setup\.cfg"))
    return lines + (listed[1].splitlines() if listed else [])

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
    run(uv, "venv", "--no-project", "--python", sys.executable, folder / "env")
    run(uv, "pip", "install", "--python", folder / "env", "--only-binary=:all:", "-r", "-",
        input="\n".join(build_requirements_in(read)))

# The tests may not need the package, so the install goes on and names it.
@contextlib.contextmanager
def leaving_out(names):
    try: yield
    except (SystemExit, Exception) as error:
        for name in sorted(names):
            shutil.rmtree(store / name, ignore_errors=True)
            print("Build failed: %s\n%s" % (name, error), flush=True)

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
`;

export const buildSources = String.raw`
import os, shutil, subprocess, time
from pathlib import Path

store, uv = Path.home() / ".python-sources", Path.home() / ".python-tools/bin/uv"
end = time.monotonic() + int(os.environ["QUORUM_BUILD_SECONDS"])
for folder in sorted(store.glob("*")):
    archive, tools = next(one for one in folder.iterdir() if one.is_file()), folder / "env"
    def run(*words):
        env = dict(os.environ, PATH="%s/bin:%s" % (tools, os.environ["PATH"]), UV_NO_WRAP="1")
        seconds = max(1, int(end - time.monotonic()))
        subprocess.run(["timeout", "-v", str(seconds), uv, *words, "--no-config", "--no-cache"],
                       env=env, check=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    try:
        run("build", "--wheel", "--no-build-isolation", "--python", tools, "-o", folder, archive)
        run("pip", "install", "--no-deps", "--python", ".venv", "--no-index", "-f", folder,
            folder.name)
    except subprocess.CalledProcessError as error:
        output = error.stdout.decode(errors="replace")[-20000:]
        print("Build failed: %s\n%s" % (folder.name, output))
shutil.rmtree(store, ignore_errors=True)
`;
