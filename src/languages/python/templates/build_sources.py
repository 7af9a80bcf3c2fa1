# Builds and installs, without a network, the source packages that install.py has downloaded.
import os, shutil, subprocess, time, zipfile
from pathlib import Path

store, uv = Path.home() / ".python-sources", Path.home() / ".python-tools/bin/uv"
end = time.monotonic() + int(os.environ["QUORUM_BUILD_SECONDS"])

# An archive from a URL is unpacked only here, because its paths may lead anywhere.
def source_in(folder):
    top, archive = folder / "remote", folder / "remote/archive"
    if not top.is_dir(): return next(one for one in folder.iterdir() if one.is_file())
    if not (top / ".git").exists():
        kind = "zip" if zipfile.is_zipfile(archive) else "tar"
        shutil.unpack_archive(archive, folder / "unpacked", kind)
        top = next(one for one in (folder / "unpacked").iterdir() if one.is_dir())
    return top / (folder / "subdirectory").read_text()

for folder in sorted(store.glob("*")):
    tools = folder / "env"
    def run(*words):
        env = dict(os.environ, PATH="%s/bin:%s" % (tools, os.environ["PATH"]), UV_NO_WRAP="1")
        seconds = max(1, int(end - time.monotonic()))
        subprocess.run(["timeout", "-v", str(seconds), uv, *words, "--no-config", "--no-cache"],
                       env=env, check=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    try:
        run("build", "--wheel", "--no-build-isolation", "--python", tools, "-o", folder,
            source_in(folder))
        name = next(folder.glob("*.whl")).name.split("-")[0]
        run("pip", "install", "--no-deps", "--python", ".venv", "--no-index", "-f", folder, name)
    except subprocess.CalledProcessError as error:
        output = error.stdout.decode(errors="replace")[-20000:]
        print("Build failed: %s\n%s" % (folder.name, output))
    except (OSError, StopIteration) as error: print("Build failed: %s\n%r" % (folder.name, error))
shutil.rmtree(store, ignore_errors=True)
