# What agents are told about applications.

pageRule: >-
  `page: yes` for a unit whose change users will see or use in a browser, in a web application that
  this repository itself serves. Its agents then get that application running. Only if a unit
  replaces its server or the way it starts: `start: uvicorn app:app --port $PORT`, a line of at most
  {{commandCharsMax}} characters that afterwards migrates any data and serves.

# The setup agent, which never sees an issue.

task: >-
  Write the simplest recipe that starts this repository's web application in a sandbox, with an
  account and demo data, so that other agents can use it in a browser as its users do. Its
  dependencies are installed as for its tests. Prefer the repository's own commands, fixtures and
  demo data. If it supports a database server such as PostgreSQL besides files or SQLite, use the
  server, also where its tests do not. Serve the styles and scripts that users get, without debug
  toolbars. Every scene starts the application again, so prefer a build and a quick start to a
  development server. But each edit is built anew: where a bundler needs minutes, as for a large
  single-page application, take its development server.


  Today's code runs `start` on no data, and then `seed`. That data is copied, and each later scene
  runs `start` of some version on it, so `start` must also migrate old data. Make the demo data look
  real, and small: about a dozen records of the main kinds, with every optional field filled in
  some, and one long name. It is shown in pull requests.


  The sandbox has no network, root or Docker, and the repository is at /w. A recipe is accepted if,
  in a fresh sandbox, the page after `login` loads without an error and is not the form to log in.
  `try` shows you that page; make sure that it has its styles and your data. A recipe never changes
  tracked files.

form: |-
  The recipe as YAML, or the words "as it is" for the one that you tried last. Only start and port are required. Commands run in bash.
  ```yaml
  services:  # empty at first: postgres, mysql, redis, mongodb
    - {kind: postgres, version: "16", user: u, password: p, databases: [app]}
  env: {DATABASE_URL: "postgres://u:p@localhost/app"}  # only for the commands below
  build: npm run build  # once on each version, without data; write below /w
  start: ./manage.py migrate && ./manage.py runserver --noreload 8000  # never ends
  port: 8000
  seed: |  # while it serves; it may also use curl
    ./manage.py createuser ann secret
  data: [db.sqlite3, /tmp/uploads]  # where it keeps data besides services; without source files
  login: |  # Playwright statements that begin on the page /, before each scene. They may also store data in the browser
    await page.getByLabel("Name").fill("ann");
    await page.getByLabel("Password").fill("secret");
    await page.getByRole("button", { name: "Log in" }).click();
  toolchains: {node: ">=20"}  # these three only if something is missing; the agents' shell gets them too, so keep what the tests need
  packages: [libpq]  # from conda-forge
  install: {download: "npm ci && python3 -m venv .venv && .venv/bin/pip install -r dev.txt psycopg2-binary", files: [dev.txt], path: [.venv/bin]}  # replaces all installs, and starts without the tools that they fetch, such as uv and pnpm
  ```
  If the repository has no web application, or it cannot run here, answer only, in at most 400 characters: giveUp: the cause, and what a maintainer can do about it

# Solvers, examiners and voters.

scenes: |-
  The tool scene plays a Playwright script in Chromium, on today's code and on the patch. Each scene starts the application by the recipe below, on a fresh copy of demo data that today's code has written, so it also tries a migration. It begins on the page after the login, 1280 px wide. As text, write a line SCENE and the fenced script.
  await page.goto("/items"); await page.getByRole("button", { name: "Add" }).click();  // steps, in lines of their own
  await show("The list after a reload", async () => { await page.reload(); return page.locator("li").allInnerTexts(); });  // a row, in words; return a short, steady value
  await look("The form", page.locator("form"));  // a row on whether the page fits, and for you its picture and accessibility tree. Without a locator, the screen
  await phone(); await desktop(); sh("tail /tmp/application.log")
  A row also shows errors of the console and the server. A step that fails within 5 seconds spoils the next row, and the scene goes on. A scene takes at most 6 pictures, and each costs as much as 100 lines.
  A patch that does not start has a fault, unless the issue replaces what `start` runs and the unit names no new command. Then start it in your shell.
  Your shell has the recipe's services, and what you start there with & stays up between commands.

forSolvers: >-
  Before you answer, use your change in one scene, and look at each changed screen on the desktop and
  the phone.

forExaminers: >-
  Use scenes for what only the page shows, and check that old data survives. A fault's call is a row
  of a scene, by its number, whose value changes with the correction: a text, a size, a failed click.

forVoters: >-
  Do the users' tasks in scenes, and look at each changed screen on the desktop and on the phone, also
  with long and many values. What a user would report from looking at the page is a fault. Its call
  is a row of a scene, by its number, whose value changes with the correction: a text, a size, a
  failed click. The call of a task is such a row too.

pictures: >-
  End with a short scene that takes one to three pictures for the pull request, each with
  `await picture("A sentence on what a user now gets.", { of: page.locator("main") })`. Show the main
  change first, with believable data that the application has really stored, and the phone only where it differs. `of` is optional: it cuts
  the picture to an element that both versions have, so that a small change can be seen. You see
  today's picture beside it, which must be the same screen. For a page that does not exist today, add
  `isNew: true`. Quorum plays your last scene with a picture again on the final commit. It shows no
  picture that follows a failed step, a mocked request or injected markup.

keepPictures: |-
  This scene takes the pull request's pictures:
  {{script}}
  The rest applies only if your edits make it fail, or its sentences untrue.

noPictures: >-
  No scene takes a picture that the pull request can show. Play one that does, unless nothing
  changes on any screen.

forEditor: >-
  Pictures of the pages before and after follow your first part. They replace a block of code or a
  row as the example, so say in words what users can now do.
