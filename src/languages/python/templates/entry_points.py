# Writes the edited entry points of a package into its installed metadata, without building it.
import configparser, json, os, re, shlex, shutil, sys, zlib
from pathlib import Path

plan = json.loads(sys.argv[1])
folder = Path(plan["folder"]).absolute()
sites = {*map(Path, sys.path), *folder.glob(".venv/lib/*/site-packages"), folder, folder / "src"}
infos = {one.resolve() for site in sites for one in site.glob("*.*-info") if one.is_dir()}

def normal(name): return re.sub(r"[-_.]+", "_", name).lower()
def name_of(info): return normal(info.stem.split("-")[0])

# Only setup.py may know the package's name.
def is_from_folder(info):
    origin = info / "direct_url.json"
    if not origin.is_file(): return info.parent in (folder, folder / "src")
    return json.loads(origin.read_text())["url"].rstrip("/") == folder.as_uri()

def replace(file, text):
    kept = file.with_name(file.name + "~")
    while kept.exists(): kept = kept.with_name(kept.name + "~")
    undo = ["mv", "-f", str(kept), str(file)] if file.exists() else ["rm", "-f", str(file)]
    with open(plan["undo"], "a") as script: print(*map(shlex.quote, undo), file=script)
    if file.exists(): file.rename(kept)
    if text is not None: file.write_text(text)

def entries(kind):
    return [(group, *map(str.strip, line.split("=", 1))) for group, line in plan[kind]]

def register(info):
    groups = configparser.RawConfigParser(delimiters="=", strict=False, default_section="")
    groups.optionxform = str
    groups.read(info / "entry_points.txt")
    for group, name, _ in entries("removed"):
        if group in groups: groups.remove_option(group, name)
    for group, name, target in entries("added"): groups.read_dict({group: {name: target}})
    replace(info / "entry_points.txt", None)
    with open(info / "entry_points.txt", "w") as file: groups.write(file)
    # stevedore caches plugins by this file's time, which it rounds to about two minutes.
    seconds = 2 ** 29 + zlib.crc32(Path(file.name).read_bytes()) % 2 ** 29
    os.utime(file.name, (seconds, seconds))

def install_commands(programs):
    commands = lambda kind: {name: target for group, name, target in entries(kind)
                             if group in ("console_scripts", "gui_scripts")}
    for name in commands("removed"): replace(programs / name, None)
    for name, target in commands("added").items():
        is_taken = (programs / name).exists() or shutil.which(name)
        if is_taken and name not in commands("removed"): continue
        module, _, function = target.split("[")[0].replace(" ", "").partition(":")
        replace(programs / name, "#!%s/python\nimport sys\nfrom %s import %s\n"
                "if __name__ == '__main__': sys.exit(%s())\n"
                % (programs, module, function.split(".")[0], function))
        (programs / name).chmod(0o755)

names = {*map(normal, plan["names"]), *map(name_of, filter(is_from_folder, infos))}
for info in infos:
    # The host's own packages are read-only.
    is_writable = Path.cwd() in info.parents or Path.home() in info.parents
    if name_of(info) not in names or not is_writable: continue
    register(info)
    if info.parent.name == "site-packages": install_commands(info.parents[3] / "bin")
