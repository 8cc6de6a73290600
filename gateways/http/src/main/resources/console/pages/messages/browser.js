import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { GuardedButton } from '../../kit/action.js';
import { Button } from '../../kit/controls.js';
import { Empty, Failure } from '../../kit/empty.js';
import { useEvents } from '../../kit/events.js';
import { html } from '../../kit/html.js';
import { need } from '../../kit/rights.js';
import { hrefWith, setParams, useParam } from '../../kit/router.js';
import { commandLine } from '../../kit/shell.js';
import { Notice } from '../../kit/state.js';
import { useStore } from '../../kit/store.js';
import { Table } from '../../kit/table.js';
import { useAiming, useScrolledPast } from './attention.js';
import { ColumnPicker, useMessageColumns } from './columns.js';
import { DownloadMessages } from './download.js';
import { FeedStatus, OlderMessages } from './feed-status.js';
import { MessageFeed } from './feed.js';
import { clearFilter, FilterBar, useFilter } from './filters.js';
import { ADDRESSED, placeOf, PREVIEW, recordsRoute } from './message.js';

/** @import { Message } from './message.js' */

// The limit of the API's cursors.
const CURSOR_PARTITIONS = 256;

/**
 * Lists, searches and follows the messages of a stream. It consumes nothing.
 * @param {{stream: string, partitions: number, readOnly: string}} props `readOnly` is a reason, or ''
 */
export function MessageBrowser({ stream, partitions, readOnly }) {
  const filter = useFilter();
  const tooWide = partitions > CURSOR_PARTITIONS && !filter.partition;
  const feed = useMemo(
    () => new MessageFeed(stream, tooWide ? { ...filter, cursor: 'none' } : filter),
    [stream, filter, tooWide],
  );
  useLayoutEffect(() => {
    void feed.readNewest();
    return () => feed.close();
  }, [feed]);
  const { rows, reading, newer, older, sampling, error, undecoded } = useStore(feed.state);

  // New rows push old ones out, so following waits while the user reads.
  const [selected] = useParam('message');
  const [follow, setFollow] = useParam('follow', 'true');
  const [focused, setFocused] = useState(false);
  const [top, scrolled] = useScrolledPast();
  const [aiming, onMove] = useAiming();
  const canFollow = !tooWide && !filter.until;
  const wanted = follow === 'true';
  const held = Boolean(selected || scrolled || (aiming && rows?.length) || (sampling && focused));
  const following = canFollow && wanted && !held;
  useLayoutEffect(() => feed.setFollowing(following), [feed, following]);
  const events = useEvents(
    following && newer ? recordsRoute(stream) : null,
    { ...filter, from: null, cursor: newer, ...PREVIEW, ...ADDRESSED },
    (json, id) => feed.receive(json, id),
  );

  const failure = error ?? (events.state === 'failed' && events.error);
  const filtered = Object.keys(filter).length > 0;
  const startAgain = () => feed.readNewest();
  const mode = (!wanted && 'paused') || (held && 'held') || (failure && 'failed') || (sampling && 'sampling');
  return html`
    <div class="stack tight" ref=${top}>
      <${FilterBar} partitions=${partitions}>
        <${ColumnPicker} rows=${rows ?? []} />
        <span class="grow" />
        ${canFollow
          ? html`
            <${Button} icon=${wanted ? 'pause' : 'play'} onClick=${() => setFollow(String(!wanted))}>
              ${wanted ? 'Pause' : 'Follow'}
            <//>`
          : html`<${Button} icon="refresh-cw" onClick=${startAgain}>Refresh<//>`}
        <${DownloadMessages} stream=${stream} filter=${filter} partitions=${partitions} />
      <//>
      <${FeedStatus} feed=${feed} filtered=${filtered} mode=${canFollow && (mode || events.state)} />
    </div>
    ${tooWide && html`
      <${Notice}>
        This stream has more than ${CURSOR_PARTITIONS} partitions. Choose one under Filters to follow or go back.
      <//>`}
    <${Failure} error=${failure} action=${html`<${Button} small onClick=${startAgain}>Try again<//>`} />
    ${(rows || reading) && html`
      <div onPointerMove=${onMove} onFocusIn=${() => setFocused(true)} onFocusOut=${() => setFocused(false)}>
        <${MessageTable} rows=${reading && !rows?.length ? undefined : rows} selected=${selected}
          empty=${filtered || older
            ? html`<${NoMatch} complete=${!older && !undecoded && !(tooWide && feed.state.value.remaining)} />`
            : html`<${NoMessages} stream=${stream} readOnly=${readOnly} />`} />
      </div>`}
    <${OlderMessages} feed=${feed} filtered=${filtered} />`;
}

/** @param {{rows?: Message[]}} props further properties go to the table */
function MessageTable(props) {
  return html`
    <${Table} label="Messages" ...${useMessageColumns(props.rows ?? [])} rowKey=${placeOf} ...${props}
      href=${(/** @type {Message} */ message) => hrefWith({ message: placeOf(message) })} />`;
}

/** @param {{complete: boolean}} props */
function NoMatch({ complete }) {
  return html`
    <${Empty} icon="search" action=${html`<${Button} onClick=${clearFilter}>Clear filters<//>`}
      text=${complete ? 'No message matches. Letter case counts.' : 'No match in the searched part.'} />`;
}

/** @param {{stream: string, readOnly: string}} props */
function NoMessages({ stream, readOnly }) {
  if (readOnly) return html`<${Empty} text="No messages yet. ${readOnly}" />`;
  const button = html`
    <${GuardedButton} icon="send" needs=${[need('publish', stream)]} onClick=${() => setParams({ publish: true })}>
      Publish a message
    <//>`;
  return html`
    <${Empty} text="No messages yet. Publish one, or run the command." action=${button}
      command=${commandLine(['pub', stream.replace(/^default\/(?!-)/, ''), 'hello'])} />`;
}
