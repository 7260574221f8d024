/** Routes other than slides: print, handout, summary, timing table, lab, audit, rehearsals and the reading page. */
import { defineRoutesSetup } from '@slidev/types'
import type { RouteRecordRaw } from 'vue-router'
import { landingRoute } from '../components/site/landing.ts'
import { findPrerenderedPage } from '../components/site/prerendered-page.ts'
import { loadPrint } from '../composables/slidev.ts'

const loadReadingPage = () => import('../components/article/ArticlePage.vue')
const loadCoverFirst = () => import('../components/article/CoverFirst.vue')
/** An anchor or a saved position leads further down. */
const showsFrontDoor = () => findPrerenderedPage() && !location.hash && !history.state?.reading

export default defineRoutesSetup(routes => [
  // Slidev defines this route only for its own exporter, whose server reloads pages during printing.
  { name: 'print', path: '/print', component: loadPrint },
  { name: 'handout', path: '/handout', component: loadReadingPage, props: { drawsAllFrames: true } },
  { name: 'fiche', path: '/fiche', component: () => import('../components/article/summary/SummaryDocument.vue') },
  { name: 'minutage', path: '/minutage', component: () => import('../components/speaker/TimingSheet.vue') },
  // A likely misspelling.
  { path: '/lab', redirect: '/labo' },
  { name: 'labo', path: '/labo', component: () => import('../components/lab/LabPage.vue') },
  { name: 'chez-vous', path: '/chez-vous', component: () => import('../components/audit/AuditPage.vue') },
  { name: 'repetition', path: '/repetition', component: () => import('../components/speaker/Rehearsals.vue') },
  { path: '/clicker', redirect: '/presenter/1' },
  { name: 'lire', path: '/lire', component: () => (showsFrontDoor() ? loadCoverFirst() : loadReadingPage()) },
  // Slidev's routes go last because they end with a catch-all.
  ...routes
    // This remote control moves the slides without the session. The presenter view does its job on a phone.
    .filter(route => route.name !== 'clicker')
    .map(adaptRoute),
])

function adaptRoute(route: RouteRecordRaw): RouteRecordRaw {
  if (route.path === '' && route.redirect) return { ...route, redirect: landingRoute }
  // Slidev's page would show the preparser's text, and save it over a file that has changed meanwhile.
  if (import.meta.env.DEV && route.name === 'notes-edit')
    return { name: route.name, path: route.path, component: () => import('../components/editing/AllNotesEditor.vue') }
  return route
}
