"""The browser steps of web.sh."""
import os
import subprocess
from selenium import webdriver
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import WebDriverWait

options = webdriver.ChromeOptions()
for flag in ("--headless", "--hide-scrollbars", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--no-proxy-server"):
    options.add_argument(flag)
options.accept_insecure_certs = True
browser = webdriver.Chrome(service=Service("/usr/bin/chromedriver"), options=options)


def cli(*words):
    return subprocess.check_output(["bash", "-c", '. Tests/e2e/node.sh; cli "$@"', "-", *words], text=True).strip()


def find(selector):
    return browser.find_element("css selector", selector)


def shows(selector, text):
    WebDriverWait(browser, 240, 0.2).until(lambda _: text in find(selector).text, f"{selector} lacks {text}")


def press(*keys):
    webdriver.ActionChains(browser).send_keys(*keys).perform()


def at(label, *keys):
    """Tabs to the control whose accessible name starts with `label`, and types the keys."""
    for _ in range(60):
        if browser.switch_to.active_element.accessible_name.strip().startswith(label):
            return press(*keys)
        press(Keys.TAB)
    raise AssertionError(f"no way to {label} by keyboard")


def confirm(plan, outcome="Done."):
    shows("#plan", plan)
    at("Confirm", Keys.ENTER)
    shows("#outcome", outcome)
    press(Keys.ESCAPE)


def fits(name, width=1200):
    browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",
                            {"width": width, "height": 1200, "deviceScaleFactor": 1, "mobile": False})
    if folder := os.environ.get("SCREENSHOTS"):
        browser.save_screenshot(f"{folder}/{name}.png")
    assert browser.execute_script("return document.documentElement.scrollWidth") <= width, f"{name} is too wide"


def sign_in(token):
    shows("h1", "Sign in")
    at("Token", token, Keys.ENTER)


def changes():
    at("photos", Keys.ENTER)
    shows("h1", "Volume photos")
    at("Start volume", Keys.ENTER)
    confirm("photos")
    shows("#summary", "3 of 3 bricks online")
    at("Option", "user.note")
    at("Value", "<i>x</i>", Keys.ENTER)
    confirm("user.note")
    shows("#options", "<i>x</i>")
    at("New bricks", "\n".join(f"localhost:/run/bricks/{name}" for name in "def"))
    at("Add bricks", Keys.ENTER)
    shows("#outcome", "force")
    press(Keys.ESCAPE)
    at("Force", Keys.SPACE)
    at("Add bricks", Keys.ENTER)
    confirm("/run/bricks/f")
    shows("#summary", "6 of 6 bricks online")

    # Confirming a plan that another change has made stale must not stop the volume.
    at("Stop volume", Keys.ENTER)
    shows("#plan", "photos")
    fits("confirmation")
    cli("volume", "set", "photos", "network.ping-timeout", "9")
    confirm("photos", "changed by another request")
    assert cli("volume", "list", "--fields", "state", "-o", "name") == "Started"


def broken_brick():
    at("gd2 cluster", Keys.ENTER)
    shows("#volumes", "healthy")
    fits("well")
    pid = cli("volume", "status", "photos", "--fields", "pid", "-o", "name").split()[0]
    os.rename("/run/bricks/a", "/run/bricks/lost")
    os.kill(int(pid), 9)
    shows("#volumes", "degraded")
    shows("#problems", "/run/bricks/a")
    fits("broken")
    fits("phone", 360)


try:
    browser.get("https://127.0.0.1:24007/")
    sign_in("gd2_ann_wrong")
    shows("#trouble", "invalid, revoked or expired")
    sign_in(cli("user", "token", "create", "ann"))
    shows("#volumes", "photos")
    changes()
    broken_brick()
    cli("user", "delete", "ann", "--yes")
    sign_in(cli("user", "token", "create", "vic"))
    shows("#volumes", "photos")
    at("photos", Keys.ENTER)
    shows("#bricks", "offline")
    fits("phone-volume", 360)
    assert [b.text for b in browser.find_elements("tag name", "button") if b.is_displayed()] == ["Sign out"]
    errors = [line for line in browser.get_log("browser") if line["level"] == "SEVERE" and line["source"] != "network"]
    assert not errors, errors
except Exception:
    print(find("body").text, browser.get_log("browser"))
    raise
finally:
    browser.quit()
