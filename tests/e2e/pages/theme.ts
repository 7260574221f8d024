/** Browser script for `theme.test.ts`: applies a `themeConfig`, then draws a site and a label that must fit in it. */
import { createApp, h } from 'vue'
import KitSite from '../../../components/scene/kit/KitSite.vue'
import KitText from '../../../components/scene/kit/KitText.vue'
import { standaloneSvg } from '../../../components/share/svg.ts'
import { configs } from '../../../composables/slidev.ts'
import { applyTheme } from '../../../setup/theme.ts'
import '../../../styles/colours.css'
import '../../../styles/fonts.css'

export async function draw(themeConfig: object, label: string, width: number): Promise<string> {
  Object.assign(configs, { themeConfig })
  await applyTheme()
  createApp(() =>
    h('svg', { width: 600, viewBox: '0 0 600 200', style: 'font-family: var(--font-text)' }, [
      h(KitSite, { name: 'A', index: 0, box: { x: 0, y: 0, width: 600, height: 200 } }),
      h(KitText, { class: 'label', text: label, x: 300, y: 140, width }),
    ]),
  ).mount('#app')
  return standaloneSvg(document.querySelector('svg')!, { title: '', desc: '' })
}
