// Two users with the same actions: one has only a mouse and types into the field that it has clicked, and the other has only a keyboard.
// Neither may type YAML. Each action ends when the page has answered it.
import {check} from './browser.mjs';
import {settled, view_tab} from './served.mjs';

const mouse = page => ({
  reach: target => target.click(),
  activate: target => target.click(),
  choose: (select, label) => select.selectOption({label}),
  open_tab: name => view_tab(page, name).click(),
  leave: () => page.locator('.brand').click(),
});

function keyboard(page) {
  const most_keys = 400;
  async function press_until(key, is_done, what) {
    for (let count = 0; !(await is_done()); ++count) {
      if (count === most_keys) throw new Error(`${page.title_of_test}: ${key} does not reach ${what}`);
      await page.keyboard.press(key);
    }
  }
  async function reach(target) {
    await target.waitFor();
    const is_behind = await target.evaluate(one => Boolean(one.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING));
    await press_until(is_behind ? 'Shift+Tab' : 'Tab', () => target.evaluate(one => one === document.activeElement), String(target));
  }
  return {
    reach,
    activate: target => reach(target).then(() => page.keyboard.press('Enter')),
    // A letter goes to the next choice that begins with it.
    async choose(select, label) {
      await reach(select);
      await press_until(label[0].toLowerCase(), () => select.evaluate((one, text) => one.selectedOptions[0].text === text, label), label);
      await page.keyboard.press('Tab'); // Otherwise the next letter would continue the word.
    },
    async open_tab(name) {
      await reach(page.locator('#tabs [aria-selected=true]'));
      const names = await page.locator('#tabs button').allTextContents(),
        is_left = names.indexOf(name) < names.indexOf(await page.locator('#tabs [aria-selected=true]').textContent());
      await press_until(is_left ? 'ArrowLeft' : 'ArrowRight', async () => (await view_tab(page, name).getAttribute('aria-selected')) === 'true', name);
    },
    leave: () => page.keyboard.press('Tab'),
  };
}

// `kind` is 'mouse' or 'keyboard'.
export function hands_of(page, kind) {
  const hands = {mouse, keyboard}[kind](page),
    activate = target => hands.activate(target).then(() => settled(page)),
    press = (name, part = 'body') => activate(page.locator(part).getByRole('button', {name, exact: true}));
  async function type(field, text) {
    check(!/[{}[\]]|: /.test(text), `${page.title_of_test} needs YAML: ${text}`);
    await hands.reach(field);
    await page.keyboard.press('Control+a');
    await page.keyboard.type(text);
    await hands.leave();
  }
  return {
    activate,
    press,
    tab: name => hands.open_tab(name).then(() => settled(page)),
    async paste(text) {
      await press('Paste…');
      await hands.reach(page.locator('dialog textarea'));
      await page.keyboard.insertText(text);
      await press('Open');
    },
    // `values` are by the labels of the fields inside `part`. A choice is named by its text.
    async fill(part, values) {
      for (const [label, value] of Object.entries(values)) {
        const field = page.locator(part).getByLabel(label, {exact: true}).locator('visible=true');
        await ((await field.evaluate(one => one.tagName === 'SELECT')) ? hands.choose(field, value) : type(field, value));
        await settled(page);
      }
    },
  };
}
