"""The measurements of web.sh. Usage: web.py VOLUMES SECONDS"""
import glob, os, statistics, sys, time
from concurrent.futures import ThreadPoolExecutor
from selenium import webdriver
from selenium.webdriver.chrome.service import Service
from api import API

VOLUMES, SECONDS = map(int, sys.argv[1:])
# Records when the overview first shows its volumes and nodes, and when the health check has completed.
WATCH = """new MutationObserver(() => {
    const has = (label, text) => document.querySelector(`.tile[aria-label=${label}]`)?.textContent.match(text);
    if (has("Volumes", /healthy/) && has("Nodes", /up/)) window.shown ??= performance.now();
    if (has("Health", /Healthy|problem/)) window.checked ??= performance.now();
}).observe(document, {childList: true, subtree: true, characterData: true})"""

def fill(first):
    api = API()
    for number in range(first, VOLUMES, 6):
        api.create(f"v{number}")

def cpu(prefixes):
    """CPU seconds by program. A process's CPU clock also counts threads that have exited (clock_getcpuclockid(3))."""
    used = {}
    for path in glob.glob("/proc/[0-9]*/comm"):
        try:
            name = open(path).read().strip()
            if name.startswith(prefixes):
                used[name] = used.get(name, 0) + time.clock_gettime(~int(path.split("/")[2]) << 3 | 2)
        except OSError:
            pass
    return used

def cost(label):
    prefixes = ("gd2-", "etcd", "glusterfsd", "chromium")
    before = cpu(prefixes)
    time.sleep(SECONDS)
    percent = {name: (used - before.get(name, 0)) / SECONDS * 100 for name, used in sorted(cpu(prefixes).items())}
    print(f"{label}, in percent of a core:", ", ".join(f"{name} {value:.2f}" for name, value in percent.items()), flush=True)
    return sum(value for name, value in percent.items() if name != "chromium")

def load(address):
    browser.get("about:blank")
    browser.get(address)
    for _ in range(600):
        time.sleep(0.2)
        times = browser.execute_script("return [window.shown, window.checked]")
        if all(times):
            return times
    raise AssertionError(browser.execute_script("return document.body.innerText"))

with ThreadPoolExecutor(6) as pool:
    list(pool.map(fill, range(6)))
for number in range(10):
    API().call("POST", f"/volumes/v{number}/start", {})
API().call("POST", "/cluster/snapshots")
API().call("GET", "/doctor")

options = webdriver.ChromeOptions()
for flag in ("headless", "no-sandbox", "disable-gpu", "disable-dev-shm-usage", "no-proxy-server"):
    options.add_argument(f"--{flag}")
options.accept_insecure_certs = True
with webdriver.Chrome(service=Service("/usr/bin/chromedriver"), options=options) as browser:
    browser.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": WATCH})
    print("sign-in and first view: %.0f ms" % load("https://127.0.0.1:24007/#link=" + API().call("POST", "/web/links")[0]["token"])[0])
    browser.execute_cdp_cmd("Network.enable", {})
    browser.execute_cdp_cmd("Network.setCacheDisabled", {"cacheDisabled": True})
    shown, checked = zip(*(load("https://127.0.0.1:24007/") for _ in range(7)))
    print(f"first view without a cache: median {statistics.median(shown):.0f} ms, slowest {max(shown):.0f} ms; "
          f"health check: median {statistics.median(checked):.0f} ms", flush=True)
    # Health checks slow down once three of them have had the same result.
    time.sleep(int(os.environ.get("SETTLE_SECONDS", 240)))
    watched = cost("with the overview open")
print(f"an open page adds {watched - cost('without a page'):.2f} % of a core to the node")
