// The notes that a command prints beside its JSON. They tell when a list is cut or incomplete.
import { apiUrl, request } from './api.js';
import { sentence } from './format.js';
import { html } from './html.js';
import { useLoad } from './poll.js';
import { Notice } from './state.js';
import { Text } from './text.js';

const TIMEOUT_MS = 60_000;

/** @param {Response} response */
export function notesOf(response) {
  /** @type {string[]} */
  const notes = JSON.parse(response.headers.get('Hadron-Notes') ?? '[]');
  return notes.map((note) => sentence(note.replace(/^warning: /, '')));
}

/**
 * Polls a route, and keeps the notes of its answer.
 * @param {string} route
 * @param {import('./api.js').Query} [query]
 * @param {{everyMs?: number}} [options]
 */
export function useReport(route, query, options) {
  return useLoad(async (leaving) => {
    const signal = AbortSignal.any([leaving, AbortSignal.timeout(TIMEOUT_MS)]);
    const response = await request('GET', route, { query, signal });
    const incomplete = response.headers.has('Hadron-Shortfall');
    return { json: await response.json(), notes: notesOf(response), incomplete };
  }, [apiUrl(route, query)], options);
}

/** @param {{notes?: string[]}} props */
export function Notes({ notes = [] }) {
  return notes.map((note) => html`<${Notice} tone="warning"><${Text} multiline value=${note} /><//>`);
}
