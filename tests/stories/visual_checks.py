"""Accessibility and layout checks on an open page."""

import json
from pathlib import Path

from playwright.sync_api import Page

AXE = Path(__file__).parent.parent.parent / "daibiao/web/assets/built/axe.min.js"
RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]

# Contrast takes axe as long as all its other rules, and hangs on ink, size and ground alone: words
# are judged unless others with the same three have passed before, on this page or another.
RUN_AXE = """async ([rules, passed]) => {
  const known = new Set(passed || []), grounds = new Map([[null, '']]), asked = new Map();
  const plain = 'rgba(0, 0, 0, 0) none 1 none normal static';
  const ground = e => {
    if (!grounds.has(e)) {
      const s = getComputedStyle(e);
      const own = [s.backgroundColor, s.backgroundImage, s.opacity, s.filter, s.mixBlendMode,
        s.position].join(' ');
      grounds.set(e, ground(e.parentElement) + (own === plain ? '' : '/' + own));
    }
    return grounds.get(e);
  };
  const ask = e => {
    if (asked.has(e) || !e.checkVisibility()) return;
    const s = getComputedStyle(e), size = [s.fontSize, s.fontWeight, s.textShadow];
    const ink = [e.localName, e.className, s.color, ...size, ground(e)].join('|');
    if (known.has(ink)) return;
    asked.set(e, ink);
    e.setAttribute('data-asked', '');
  };
  if (passed) {
    document.querySelectorAll('input,select,textarea').forEach(ask);
    const words = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (words.nextNode())
      if (words.currentNode.data.trim()) ask(words.currentNode.parentElement);
    axe.configure({rules: [{id: 'color-contrast', selector: '[data-asked]'}]});
  }
  axe.addReporter('ours', (done, options, say) => say(done));
  const done = await axe.run(document, {...rules, reporter: 'ours'});
  asked.forEach((ink, e) => e.removeAttribute('data-asked'));
  const inks = done.filter(one => one.id === 'color-contrast').flatMap(one => one.passes);
  return [
    done.filter(one => one.violations.length).map(one => one.id + ' ×' + one.violations.length + ' '
      + one.violations.slice(0, 2).map(n => n.node.source.slice(0, 130)
        + (n.any[0] ? ' :: ' + n.any[0].message.slice(0, 110) : '')).join(' | ')),
    Array.from(new Set(inks.map(n => asked.get(n.node.element)).filter(Boolean)))]; }"""
_passed: set[str] = set()

# words and targets under so many px; links inside a sentence and paper excepted
SMALL = """([least, lowest]) => {
  const bad = [], shape = e => e.getBoundingClientRect();
  const seen = e => shape(e).width > 1 && shape(e).height > 1
    && e.checkVisibility({checkVisibilityCSS: true});
  const words = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (words.nextNode()) {
    const e = words.currentNode.parentElement, said = words.currentNode.data.trim();
    if (!said || e.closest('svg,script,.visually-hidden,.skip,.a4') || !seen(e)) continue;
    const size = parseFloat(getComputedStyle(e).fontSize);
    if (size < least) bad.push('text ' + size + ' px: ' + said.slice(0, 16));
  }
  for (const e of document.querySelectorAll('a,button,input,select,textarea,summary')) {
    if (!seen(e) || e.closest('.visually-hidden,.skip,p,.a4,.why')) continue;
    if (getComputedStyle(e).display === 'inline' || e.type === 'hidden') continue;
    const around = e.closest('label') || e.closest('.form-check') || e.closest('.tick-cell') || e;
    const high = Math.round(shape(around).height);
    const name = (e.innerText || e.name || e.type || '').trim().slice(0, 16);
    if (high < lowest) bad.push('target ' + high + ' px: ' + name + ' .' + e.className);
  }
  return Array.from(new Set(bad)).slice(0, 8); }"""

# everything that can be pressed can be reached by Tab and shows that it is
UNREACHED = """() => {
  const bad = [], say = (why, e) => bad.push(why + ': ' + e.outerHTML.slice(0, 90));
  const shown = e => e.checkVisibility({checkVisibilityCSS: true}) && !e.closest('[aria-hidden]');
  const pressed = 'a[href],button,input,select,textarea,summary,[tabindex="0"]';
  const hasOwnKey = e => e.matches('[role=tab],[role=option],[aria-keyshortcuts]');
  const top = document.querySelector('dialog:modal') || document;
  for (const e of top.querySelectorAll(pressed)) {
    if (!shown(e) || e.disabled || e.type === 'hidden') continue;
    if (e.tabIndex < 0 && !hasOwnKey(e)) { say('not reached', e); continue; }
    e.focus({preventScroll: true});
    if (document.activeElement !== e) { say('takes no focus', e); continue; }
    const marks = [e, e.nextElementSibling, e.closest('label')].filter(Boolean);
    if (!marks.some(m => getComputedStyle(m).outlineStyle !== 'none')) say('no ring', e);
  }
  document.activeElement.blur();
  return bad.slice(0, 8); }"""

WIDER = "document.documentElement.scrollWidth - document.documentElement.clientWidth"


def with_axe(page: Page) -> None:
    page.evaluate(AXE.read_text(encoding="utf-8"))


def axe(page: Page, *, colours: bool = True, every: bool = False) -> list[str]:
    """`every`: of each word, whatever passed before."""
    rules = {"runOnly": RULES, "rules": {"color-contrast": {"enabled": colours}}}
    known = None if every or not colours else list(_passed)
    violations, passed = page.evaluate(RUN_AXE, [rules, known])
    _passed.update(passed)
    return list(violations)


def small(page: Page) -> list[str]:
    """For 大字版."""
    too_small: list[str] = page.evaluate(SMALL, [18, 48])
    return too_small


def hard_to_tap(page: Page) -> list[str]:
    """For the doors that are opened on a telephone."""
    too_small: list[str] = page.evaluate(SMALL, [0, 44])
    return too_small


def unreachable_by_keyboard(page: Page) -> list[str]:
    page.keyboard.press("Tab")  # a ring is shown to who uses the keyboard
    missed: list[str] = page.evaluate(UNREACHED)
    return missed


def horizontal_overflow(page: Page) -> list[str]:
    over = int(page.evaluate(WIDER))
    return [f"{over} px wider than the window"] if over > 0 else []


def set_appearance(page: Page, *, theme: str = "", size: str = "") -> None:
    """As the switches of the bar do it."""
    page.evaluate(
        "looks => { for (const [name, value] of Object.entries(looks))"
        " value ? document.documentElement.setAttribute(name, value)"
        " : document.documentElement.removeAttribute(name); }",
        {"data-theme": theme, "data-size": size},
    )


def window(page: Page, width: int, height: int) -> None:
    page.set_viewport_size({"width": width, "height": height})


def as_text(looked: dict[str, list[str]]) -> str:
    return json.dumps({k: v for k, v in looked.items() if v}, ensure_ascii=False, indent=1)
