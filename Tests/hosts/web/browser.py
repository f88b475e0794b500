"""Drives Chromium with the keyboard only."""
import json
import os
from selenium import webdriver
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.keys import Keys
from cluster import attempt, cli, until

options = webdriver.ChromeOptions()
for flag in ("headless", "hide-scrollbars", "no-sandbox", "disable-gpu", "disable-dev-shm-usage", "no-proxy-server"):
    options.add_argument(f"--{flag}")
options.accept_insecure_certs = True
driver = webdriver.Chrome(service=Service("/usr/bin/chromedriver"), options=options)
script = driver.execute_script

# Finds a control by its name, and makes Tab stop there, so that several presses can be sent at once.
AIM = """
const name = each => (each.ariaLabel ?? each.labels?.[0]?.textContent ?? each.textContent).replace(" (optional)", "").trim();
const scope = document.querySelector("dialog[open]") ?? document;
const found = [...scope.querySelectorAll("a, button:enabled, input, select, textarea, summary, [tabindex='0']")]
    .find(each => name(each) === arguments[0] && each.checkVisibility());
window.aim = found?.type === "radio" ? scope.querySelector(`[name="${found.name}"]:checked`) : found;
window.onkeydown = event => event.key !== "Tab" || document.activeElement !== window.aim;
return found;
"""
# Runs a command that the page shows. --dry-run must precede "--".
DRY_RUN = """glustercli() {
    local before=(); while [ $# -gt 0 ] && [ "$1" != -- ]; do before+=("$1"); shift; done
    echo password | command glustercli "${before[@]}" --dry-run -o json "$@"
}
"""


def press(*keys):
    webdriver.ActionChains(driver).send_keys(*keys).perform()


def text(selector):
    return script("return [...document.querySelectorAll(arguments[0])].map(each => each.innerText).join('\\n')", selector)


def card(title):
    return f'section[aria-label="{title}"]'


def shows(selector, wanted, seconds=30):
    until(f"{wanted!r} in {selector}", lambda: wanted in text(selector), seconds)


def lacks(selector, unwanted, seconds=30):
    until(f"no {unwanted!r} in {selector}", lambda: unwanted not in text(selector), seconds)


def reach(name):
    """Tabs to a control and returns it."""
    control = until(f"the control {name!r}", lambda: script(AIM, name))
    for _ in range(20):
        if script("return document.activeElement === window.aim && !(window.aim = null)"):
            return control
        press(Keys.TAB * 12)
        control = script(AIM, name)
    raise AssertionError(f"the keyboard cannot reach {name!r}")


def push(name):
    reach(name)
    press(Keys.ENTER)


def fill(fields):
    """`True` selects a checkbox or a radio button."""
    for name, value in fields.items():
        control = reach(name)
        if value is True:
            for _ in range(4):
                if not control.is_selected():
                    press(Keys.DOWN if control.get_attribute("type") == "radio" else Keys.SPACE)
        elif control.tag_name == "select":
            press(value)
        else:
            webdriver.ActionChains(driver).key_down(Keys.CONTROL).send_keys("a").key_up(Keys.CONTROL) \
                .send_keys(Keys.BACKSPACE, value).perform()


def stage():
    """Waits for the dialog's request, and returns the dialog's stage."""
    def settled():
        found = script("return document.querySelector('dialog[open]')?.dataset.stage")
        return found not in ("checking", "working") and found
    return until("the dialog", settled)


def preview(fields=None):
    if stage() == "form":
        fill(fields or {})
        push("Preview")


def refused(fields, message):
    preview(fields)
    assert stage() in ("form", "failed") and message in text("dialog .notice"), text("dialog")


def check_command():
    """The dialog's command must parse, and must have the dry run that the dialog shows."""
    command = text("dialog .command code")
    result = attempt(DRY_RUN + command)
    assert result.returncode in (0, 3), f"{command}: {result.stdout}{result.stderr}"
    normal = lambda lines: [line.lower().rstrip(".").split() for line in lines]
    planned = [change["text"] for change in json.loads(result.stdout)["changes"]]
    assert normal(planned) == normal(text("dialog .plan li").split("\n")), f"{command}: {planned}: {text('dialog')}"


def change(verb, fields=None, name=None, then="Close", outcome="done"):
    """Completes the open dialog, and returns its last text. `name` must be given for a destructive change."""
    preview(fields)
    assert stage() == "review", text("dialog")
    if outcome == "done":
        check_command()
    assert bool(text("dialog.dangerous")) == bool(name), text("dialog")
    # Neither a repeated Enter nor a wrong name may confirm.
    press(*["x", Keys.ENTER] if name else [Keys.ENTER])
    assert stage() == "review"
    if name:
        fill({f"To confirm, type {name}": name})
    push(verb)
    assert stage() == outcome, text("dialog")
    result = text("dialog .dialog-body")
    push(then)
    return result


def outdated(verb, name=None):
    """Confirms a review that the cluster has outdated. The dialog must return to the review, unconfirmed."""
    if name:
        fill({f"To confirm, type {name}": name})
    push(verb)
    assert stage() == "review" and "review the new plan" in text("dialog .notice.bad"), text("dialog")
    assert not text("dialog button.destructive:enabled")


def visit(path):
    script("location.hash = arguments[0]", f"#/{path}")
    idle()


def idle():
    until("the view", lambda: text("h1") and not text("main .loading") and "Checking" not in text(".tile"))


def sign_in(arguments=""):
    link = cli(f"web {arguments}")
    driver.get(link)
    until("the sign-in", lambda: text(".account") and "link=" not in driver.current_url)
    idle()
    return link


def resize(width, height=900, scheme="light"):
    driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",
                           {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False})
    driver.execute_cdp_cmd("Emulation.setEmulatedMedia", {"features": [{"name": "prefers-color-scheme", "value": scheme}]})
    driver.execute_async_script("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))")


def look(name):
    """Checks that the view fits a phone and a desktop, and saves screenshots on request."""
    directory = os.environ.get("SCREENSHOTS")
    for width in (360, 1360):
        for scheme in ("dark", "light") if directory else ("light",):
            resize(width, scheme=scheme)
            assert script("return document.documentElement.scrollWidth") <= width, f"{name} is wider than {width}"
            if directory:
                resize(width, 900 if text("dialog") else min(script("return document.body.scrollHeight"), 2600), scheme)
                driver.save_screenshot(f"{directory}/{name.replace('/', '-')}.{width}.{scheme}.png")
    resize(1360)


def check_log():
    """Fails after a script error, or a violation of the content security policy."""
    errors = [line for line in driver.get_log("browser") if line["level"] == "SEVERE" and line["source"] != "network"]
    assert not errors, errors
