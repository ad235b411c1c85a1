"""Pages of other origins use the board's API from a real browser."""

from kit import eventually
from page import Page
from tools import needs

pytestmark = needs("chromium")

# A CMS page redeems the code in its URL, does its work, and displays the result.
PAGE = """<!doctype html><p id="said"></p><script>
const post = (path, body, token) => fetch(board + path, { method: "POST", body: JSON.stringify(body),
  headers: { "Content-Type": "application/json", ...token && { Authorization: `Bearer ${token}` } } });
SCRIPT
post("board/token", { code: location.hash.slice(1) })
  .then(async (redeemed) => work((await redeemed.json()).token)).catch((error) => `${error}`)
  .then((text) => document.getElementById("said").textContent = text);
</script>"""
CLAIM = """const board = "http://127.0.0.1:7948/v1/";
async function work(token) {
  const claimed = await post("locks/story/claim", {}, token);
  const stranger = await fetch(board + "locks");
  return `${claimed.status} ${(await claimed.json()).outcome}, ${stranger.status}`;
}"""
# Each tab opens a session stream, claims an article, and checks whether it may save.
TAB = """const name = `tab-${crypto.randomUUID().slice(0, 8)}`, board = `http://${name}.localhost:7948/v1/`;
async function work(token) {
  window.stream = (await post("sessions", {}, token)).body.pipeThrough(new TextDecoderStream()).getReader();
  const [, data] = /data: (.*)/.exec((await stream.read()).value);
  await post(`locks/${name}/claim`, { session: JSON.parse(data).session }, token);
  return (await (await post(`locks/${name}/check`, {}, token)).json()).outcome;
}"""


def serve(lab, script, *ports):
    """Returns a host that serves the page on these ports, and its browser. Only port 9000 is allowed."""
    (host,) = lab.up(1)
    lab.found("Ada")
    host.start_daemon("--allow-origin", "http://127.0.0.1:9000")
    (host.scratch / "index.html").write_text(PAGE.replace("SCRIPT", script))
    for port in ports:
        host.begin("python3", "-m", "http.server", "--directory", host.scratch, "--bind", "127.0.0.1", port)
        curl = ["curl", "-sf", "-m", 2, f"http://127.0.0.1:{port}/"]
        eventually(f"port {port} is served", lambda curl=curl: host.attempt(*curl).returncode == 0, 5)
    return host, Page.on(host, "about:blank")


def visit(host, page, port, seconds):
    """Opens the page in a further window with a new code, and returns its result."""
    code = host.output("board", "--print").split()[-1].split("=")[1]
    page.new_tab("about:blank", closes_last=False, newWindow=True)
    page.go(f"http://127.0.0.1:{port}/#{code}")
    return eventually("the page has a result", lambda: "".join(page.texts("#said")), seconds)


def test_a_page_of_an_allowed_origin_uses_the_api_and_no_other_page_can(lab):
    host, page = serve(lab, CLAIM, 9000, 9001)
    assert "Failed to fetch" in visit(host, page, 9001, 30)
    assert not host.lock("story")
    assert visit(host, page, 9000, 30) == "200 held, 401"
    assert host.lock("story")["holder"]["self"]


def test_tabs_with_distinct_localhost_names_do_not_exhaust_the_connections_of_the_browser(lab):
    host, page = serve(lab, TAB, 9000)
    for number in range(1, 9):
        assert visit(host, page, 9000, 8) == "current", f"tab {number} may not save"
