# Compiles the installed packages that the repository imports, directly or through others. A job
# keeps nothing that it writes, so each would otherwise compile them again, which takes many seconds
# for the likes of pandas. Large tools are left out. No code of a package runs here.
import os, re, subprocess, sys
from pathlib import Path

site = next(Path(".venv").glob("lib/*/site-packages"))
skipped = re.compile(r"\.\w|node_modules$")
small_files_max = 50

def sources_in(place, is_skipped):
    if place.with_suffix(".py").is_file(): yield place.with_suffix(".py")
    for folder, inner, names in os.walk(place):
        inner[:] = [one for one in inner if not is_skipped(one)]
        yield from (Path(folder, one) for one in names if one.endswith(".py"))

def imports_in(files, indent):
    pattern = re.compile(rb"^%s(?:from|import) (\w+)" % indent, re.M)
    texts = (one.read_bytes() for one in files if one.is_file())
    return {name.decode() for text in texts for name in pattern.findall(text)}

# A package that was just added is installed before any code imports it. A tool has a command.
def declared_modules():
    manifests = [Path("requirements.txt"), Path("pyproject.toml")]
    text = " ".join(one.read_text(errors="replace") for one in manifests if one.is_file())
    normal = lambda words: re.sub(r"[-_.]+", "_", words).lower()
    declared = set(re.findall(r"\w+", normal(text)))
    for record in site.glob("*.dist-info/RECORD"):
        if normal(record.parent.name.split("-")[0]) not in declared: continue
        files = record.read_text(errors="replace")
        modules = re.findall(r"(?m)^(\w+)(?:/[^,\n]*)?\.py,", files)
        if len(modules) <= small_files_max or "../bin/" not in files: yield from modules

wanted = imports_in(sources_in(Path.cwd(), skipped.match), rb"[ \t]*")
wanted |= {"pytest", "coverage"} | {one.stem for one in site.glob("pytest_*")}
wanted.update(declared_modules())
seen, files = set(), []
while wanted - seen:
    name = min(wanted - seen)
    seen.add(name)
    own = list(sources_in(site / name, lambda one: one == "tests"))
    files += own
    # What a package imports inside a function is mostly optional.
    wanted |= imports_in(own, b"")

command = [sys.executable, "-I", "-S", "-m", "compileall", "-qq", "-i", "-",
           "--invalidation-mode=checked-hash"]
jobs = [subprocess.Popen(command, stdin=subprocess.PIPE) for _ in range(2)]
for n, job in enumerate(jobs):
    job.stdin.write(b"\n".join(bytes(one.absolute()) for one in files[n :: len(jobs)]))
    job.stdin.close()
for job in jobs: job.wait()
