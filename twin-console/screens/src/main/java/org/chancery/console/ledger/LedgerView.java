package org.chancery.console.ledger;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.ShardSelector;
import org.chancery.console.shell.ShardUrls;
import org.chancery.console.shell.TermNameResolver;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.value.TypedText;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.TreeHead;

/** Shows the voters, tree head, checkpoint and entries. The shard, the search and the list position are in the URL. */
@Route("ledger")
@PermitAll
public class LedgerView extends AbstractConsoleView implements BeforeEnterObserver {

    private static final Pattern CASE_NUMBER = Pattern.compile("[A-Z0-9]+-\\d{8}-[A-Z0-9-]+");

    private final transient ShardRegistry shards;
    private final transient ModelTextCache texts;
    private final transient DateTimeFormats time;
    private final Div shardSelector = new Div();
    private final Div searchArea = new Div();
    private final Div status = new Div();
    private final Div entries = new Div();
    private transient ShardUrls shard;
    private transient Engine engine;
    private transient Ledger ledger;
    private transient LedgerQuery query;
    private LedgerSearchForm form;
    private LedgerEntryList list;
    private long before = Long.MAX_VALUE;

    public LedgerView(ShardRegistry shards, ModelTextCache texts, DateTimeFormats time, UiChangeBroadcaster live) {
        super("ledger.title");
        this.shards = shards;
        this.texts = texts;
        this.time = time;
        addClassName("wide");
        add(new H1(t("ledger.title")), Widgets.lead(t("ledger.lead")), shardSelector, searchArea, status, entries);
        live.subscribe(this, this::refresh);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        shard = ShardUrls.from(event.getLocation());
        engine = shards.engine(shard.shard());
        ledger = engine.ledger();
        shardSelector.removeAll();
        shardSelector.add(new ShardSelector(LedgerView.class, shards, shard));
        before = event.getLocation()
                .getQueryParameters()
                .getSingleParameter("before")
                .filter(text -> text.matches("\\d{1,18}"))
                .map(Long::parseLong)
                .orElse(Long.MAX_VALUE);
        query = LedgerQuery.from(event.getLocation().getQueryParameters());
        if (form == null || !form.query().equals(query)) { // a new form would lose the keyboard focus
            form = new LedgerSearchForm(query, HtmlSelect.sortByLabel(serviceTitles(), getLocale()), this::search);
            searchArea.removeAll();
            searchArea.add(form);
        }
        showStatus();
        showEntries();
    }

    private void search(LedgerQuery wanted) {
        UI.getCurrent().navigate(LedgerView.class, shard.queryParameters(wanted.parameters()));
    }

    private boolean isBrowsing() {
        return before != Long.MAX_VALUE || !query.isEmpty();
    }

    private void refresh() {
        showStatus();
        if (!isBrowsing()) {
            list.prependNewEntries(); // only the first page is updated live
        }
    }

    private void showStatus() {
        LedgerStatus ledgerStatus = ledger.status();
        status.removeAll();
        if (engine.availability() == EngineAvailability.DIVERGED) {
            status.add(MessageBanner.problem(t("ledger.diverged.title"), t("ledger.diverged")));
        } else if (!ledgerStatus.quorum()) {
            status.add(MessageBanner.problem(t("ledger.noquorum.title"), t("ledger.noquorum")));
        } else if (engine.availability() == EngineAvailability.NO_SUBJECT_KEYS) {
            status.add(MessageBanner.problem(t("ledger.nokeys.title"), t("ledger.nokeys")));
        }
        if (isBrowsing()) {
            return; // the entries come first
        }
        KeyValueList details = new KeyValueList()
                .addItem(t("ledger.height"), String.valueOf(ledgerStatus.head().size()));
        details.addClassName("across");
        details.addItem(t("ledger.origin"), ledgerStatus.origin())
                .addItem(t("ledger.term"), String.valueOf(ledgerStatus.term()));
        details.addItem(t("ledger.root"), shortHash(ledgerStatus.head()));
        status.add(details);
        if (ledgerStatus.singleMachine()) {
            status.add(Widgets.styled(new Paragraph(t("ledger.onemachine")), "inset"));
        }
        boolean showsDetails = CurrentUser.actor().hasRole(Actor.Role.AUDITOR);
        ledger.consortium()
                .ifPresent(consortium -> consortium
                        .roster()
                        .ifPresent(roster -> status.add(
                                new ConsortiumPanel(consortium, roster, this::serviceTitle, time, showsDetails))));
        status.add(
                new H2(t("ledger.voters")),
                voterTable(ledgerStatus),
                new LedgerWitnessList(ledger.witnesses(), shard, time, findingRenderer()),
                checkpointSection(ledger.publishedCheckpoint()));
    }

    private ConformanceFindingRenderer findingRenderer() {
        Map<String, String> definitions = definitions();
        return new ConformanceFindingRenderer(
                finding -> engine.certifications().describe(CurrentUser.actor(), finding),
                (process, version) -> new TermNameResolver(
                        definitions.getOrDefault(process + ' ' + version, ""),
                        texts,
                        time,
                        getLocale(),
                        this::getTranslation),
                getLocale(),
                this::getTranslation);
    }

    private DataTable voterTable(LedgerStatus ledgerStatus) {
        DataTable rows = DataTable.translated(
                "ledger.voters",
                "ledger.voter",
                "ledger.role",
                "ledger.kind",
                "ledger.height",
                "ledger.root",
                "ledger.address");
        for (LedgerStatus.Peer peer : ledgerStatus.peers()) {
            Span role = text(t("peer." + peer.role()));
            role.addClassNames("tag", "peer-" + peer.role().name().toLowerCase(Locale.ROOT));
            rows.addRow(
                    text(peer.id()),
                    role,
                    text(peer.failure().orElseGet(() -> t("peer.kind." + peer.kind()))),
                    text(peer.head().map(head -> String.valueOf(head.size())).orElse("–")),
                    peer.head().map(LedgerView::shortHash).orElseGet(() -> new Code("–")),
                    new Code(peer.address()));
        }
        return rows;
    }

    private Div checkpointSection(Checkpoint checkpoint) {
        Pre note = Widgets.styled(new Pre(checkpoint.note()), "note");
        note.getElement().setAttribute("tabindex", "0");
        Paragraph at = new Paragraph(t(
                "ledger.checkpoint.at",
                String.valueOf(checkpoint.head().size()),
                time.dateTimeWithSeconds(checkpoint.signedAt(), getLocale())));
        Anchor raw = new Anchor(shard.logFileUrl("checkpoint"), t("ledger.checkpoint.raw"));
        raw.setRouterIgnore(true);
        Anchor key = new Anchor(shard.logFileUrl("log.vkey"), t("ledger.key.raw"));
        key.setRouterIgnore(true);
        return new Div(new H2(t("ledger.checkpoint")), at, note, Widgets.box("links", raw, key));
    }

    private void showEntries() {
        entries.removeAll();
        LedgerEntryFormatter formatter =
                new LedgerEntryFormatter(this, getLocale(), texts, definitions(), serviceTitles());
        LedgerSearch search = new LedgerSearch(
                ledger,
                CurrentUser.actor().hasRole(Actor.Role.AUDITOR),
                time.zone(),
                formatter::words,
                this::findCaseEntries);
        list = new LedgerEntryList(search, query, shard, time, formatter, before);
        entries.add(new H2(t("ledger.entries")), list);
        if (!query.isEmpty()) {
            entries.add(Widgets.box("pager", new Anchor(shard.url("ledger"), t("ledger.search.clear"))));
        }
    }

    /** Returns the definition ids by process key and version. */
    private Map<String, String> definitions() {
        return engine.models().versions().stream()
                .collect(Collectors.toMap(
                        version -> version.key() + ' ' + version.version(),
                        ModelService.Version::definitionId,
                        (a, b) -> a));
    }

    /** Returns the titles of the processes' latest versions by key. */
    private Map<String, String> serviceTitles() {
        Map<String, String> titles = new HashMap<>();
        engine.models()
                .versions()
                .forEach(version -> titles.computeIfAbsent(
                        version.key(),
                        key -> texts.get(version.definitionId(), getLocale()).getOrDefault("title", key)));
        return titles;
    }

    /** A case that the user may not see has no entries, like one that does not exist. */
    private List<Long> findCaseEntries(String text) {
        String number = TypedText.toCaseNumber(text);
        if (!CASE_NUMBER.matcher(number).matches() || !shards.shardOf(number).equals(shard.shard())) {
            return List.of();
        }
        try {
            return engine.cases().auditTrail(CurrentUser.actor(), number).stream()
                    .map(CaseService.Step::leaf)
                    .toList();
        } catch (EngineException.NotFound | EngineException.NotPermitted hidden) {
            return List.of();
        }
    }

    /** Shortens the root hash for visual comparison; the tooltip has the full hash. */
    static Code shortHash(TreeHead head) {
        String hex = head.root().hex();
        Code code = new Code(hex.substring(0, 16) + "…");
        code.setTitle(hex);
        code.addClassName("hash");
        return code;
    }

    private String serviceTitle(String key) {
        return engine.models().services().stream()
                .filter(service -> service.key().equals(key))
                .findFirst()
                .map(service -> ModelTextCache.localize(service.titles(), getLocale()))
                .orElse(key);
    }
}
