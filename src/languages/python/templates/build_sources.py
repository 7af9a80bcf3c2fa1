# Builds and installs, without a network, the source packages that install.py has downloaded.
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
