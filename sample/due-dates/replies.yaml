# The prepared replies of `demo --application`, for issue.md on sample/application: by role, one
# reply for each turn. The solution passes its tests, but its migration deletes every note, and its
# form is wider than a phone. No language model is asked.

brief:
  - |
    ANSWER
    kind: change
    unit: Give errands a due date
    does: An errand can have a due date, which the list shows.
    files: store.js, public/list.js, public/list.html, public/style.css
    tests: test/store.test.js
    page: yes
    must: An errand has an optional due date.
    quote: An errand should have an optional due date

approval:
  - |
    ANSWER
    demand: a due date => A:R1
    approve: A

setup:
  - |
    ANSWER
    ```yaml
    start: node server.js
    port: 3000
    seed: node seed.js
    data: [data.json]
    login: |
      await page.getByLabel("Name").fill("ann");
      await page.getByLabel("Password").fill("garden");
      await page.getByRole("button", { name: "Log in" }).click();
    ```

code:
  - |
    ANSWER
    summary: An errand can have a due date, which the list shows below its note.
    commit: Give errands a due date
    @@ store.js
    <<<<<<< old
    ({ note: "", ...one })) }),
    =======
    ({ note: "", ...one })) }),
      (data) => ({ ...data, errands: data.errands.map((one) => ({ ...one, note: "", due: "" })) }),
    >>>>>>> new
    <<<<<<< old
    { title, note = "" }
    =======
    { title, note = "", due = "" }
    >>>>>>> new
    <<<<<<< old
    note, isDone: false
    =======
    note, due, isDone: false
    >>>>>>> new
    @@ public/list.js
    <<<<<<< old
    note, isDone })
    =======
    note, due, isDone })
    >>>>>>> new
    <<<<<<< old
      return make("li", {}, make("label", {}, box, title), make("small", {}, note));
    =======
      const date = make("small", { className: "due" }, due && `Due on ${due}`);
      return make("li", {}, make("label", {}, box, title), make("small", {}, note), date);
    >>>>>>> new
    @@ public/list.html
    <<<<<<< old
          <button>
    =======
          <label>Due <input name="due" type="date" /></label>
          <button>
    >>>>>>> new
    @@ public/style.css append
    ```
    form label { min-width: 10rem; }
    li .due { color: #a3491c; font-weight: bold; }
    ```
    @@ test/store.test.js append
    ```

    it("keeps the due date of an errand", () => {
      const { errands } = addErrand(migrate({}), { title: "Buy milk", due: "2027-03-01" });
      equal(errands[0].due, "2027-03-01");
    });
    ```

compare:
  - |
    SCENE
    ```
    await show("The note of the first errand", () => page.locator("small").first().innerText());
    await phone();
    await look("The form on a phone");
    await desktop();
    await page.getByLabel("Errand").fill("Renew the passport");
    await page.getByLabel("Due").fill("2027-03-01");
    await page.getByRole("button", { name: "Add" }).click();
    await page.getByText("Due on").waitFor();
    await show("The place of a new errand with a due date", async () => {
      const errands = await page.locator("li").allInnerTexts();
      return `${errands.findIndex((one) => one.includes("Due on")) + 1} of ${errands.length}`;
    });
    await picture("The form has a due date, and the list shows it.", { of: page.locator("main") });
    ```
  - |
    ANSWER
    fault: The upgrade deleted the note of every existing errand.
    call: #1
    fault: On a phone, the form was wider than the screen.
    call: #2
    decision: The list keeps the order in which errands were added.
    call: #3
    or: Errands that are due soonest come first.
    @@ store.js
    <<<<<<< old
    note: "", due: "" })
    =======
    due: "" })
    >>>>>>> new
    @@ public/style.css
    <<<<<<< old
    form { display: flex;
    =======
    form { display: flex; flex-wrap: wrap;
    >>>>>>> new
    @@ test/store.test.js append
    ```

    it("keeps notes when it adds due dates", () => {
      const old = { version: 2, errands: [{ title: "Buy milk", note: "Two litres" }] };
      deepEqual(migrate(old).errands, [{ title: "Buy milk", note: "Two litres", due: "" }]);
    });
    ```

vote:
  - |
    TASKS
    Add an errand with a due date on a phone, and find it after a reload.
    SCENE
    ```
    await phone();
    await page.getByLabel("Errand").fill("Pay the rent");
    await page.getByLabel("Due").fill("2027-02-01");
    await page.getByRole("button", { name: "Add" }).click();
    await page.getByText("Pay the rent").waitFor();
    await page.reload();
    await show("The due date after a reload", () => page.getByText("Due on").innerText());
    ```
  - |
    ANSWER
    approve

describe:
  - |
    <overview>
    An errand can now have a due date. It is optional, and existing errands get none.

    ### For the review

    `store.js` has a new migration, which runs when the server starts.
    </overview>
