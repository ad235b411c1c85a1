"""After Back, a form saves on its own last revision only if its fields had her last words."""

from cms_desk import ARTICLE, Desk
from forms import SITE, needs_form_tools

pytestmark = needs_form_tools

# Each makes the element `editor`, which has the words that the textarea lacks.
EDITORS = {
    "contenteditable": "form.append(editor); editor.contentEditable = true",
    "outside the element": "document.body.append(editor); editor.contentEditable = true",
    "frame": """form.append(editor);
      editor.innerHTML = "<iframe></iframe>"; frames[0].document.designMode = "on";""",
    "foreign frame outside the element": """document.body.append(editor);
      editor.innerHTML = `<iframe sandbox srcdoc='<p contenteditable style="height: 100vh">'></iframe>`""",
    "closed shadow root": """form.append(editor);
      editor.attachShadow({ mode: "closed" }).innerHTML = '<textarea name="text" rows="9"></textarea>'""",
    "unnamed field": """form.append(editor); editor.innerHTML = '<textarea rows="9" cols="30"></textarea>'""",
}
CREATE_EDITOR = """const [form] = document.forms, editor = document.createElement("div");
  editor.id = "editor";
  editor.style = "width: 200px; height: 100px";"""
USUAL_EDITOR = f"""{EDITORS["contenteditable"]}; form.text.style.display = "none";
  form.insertAdjacentHTML("beforeend", '<button id="preview">Preview</button>');
  form.onsubmit = () => (form.text.value = editor.textContent, false)"""


class Writer(Desk):
    revision = 1

    def start_editor(self, script):
        self.run(f"() => {{ {CREATE_EDITOR} {script}; }}")

    def write(self, selector, words):
        self.click(selector)
        self.paste(words)

    def autosave(self):
        self.revision += 1
        script = "(id, saved) => byline.save(id, () => (document.cookie = `revision=${saved}`, saved))"
        answer = self.run(script, ARTICLE, self.revision)
        assert answer["isDone"], answer

    def comes_back_to(self, state, words):
        self.go(f"{SITE}/done")
        self.back()
        self.is_in(state)
        assert (restored := self.run("() => document.forms[0].text.value")) == words, restored


def test_going_back_brings_no_old_words(ada, grace):
    page = Writer.of(ada, grace)
    page.open("checks")
    page.start_editor(USUAL_EDITOR)
    page.write("#editor", "ferry")
    page.click("#preview")
    page.write("#editor", " quay")
    page.autosave()
    page.comes_back_to("outdated", "ferry")
    page.cannot_submit()

    for name, script in EDITORS.items():
        print(name, flush=True)
        page.open("checks")
        page.write("textarea", "ferry")
        page.start_editor(script)
        page.write("#editor", "ferry quay")
        page.run("() => document.querySelector('#editor').remove()")
        page.autosave()
        page.comes_back_to("outdated", "ferry")

    for script, words in (("text.style.visibility = 'hidden'", "ferry"), ("text.value = 'old'", "old")):
        page.open("checks")
        page.write("textarea", "ferry")
        page.run(f"() => {{ const {{ text }} = document.forms[0]; {script}; }}")
        page.autosave()
        page.comes_back_to("outdated", words)

    page.open("checks")
    page.write("textarea", "ferry")
    for _ in range(2):
        page.write("input", "Title")
        page.autosave()
        page.comes_back_to("editing", "ferry")
    form = page.save()
    assert (form["text"], form["byline_base"]) == ("ferry", str(page.revision)), form
    assert not page.errors, page.errors
