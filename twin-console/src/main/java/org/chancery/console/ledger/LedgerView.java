package org.chancery.console.ledger;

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
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.ShardSelector;
import org.chancery.console.shell.ShardUrls;
import org.chancery.console.shell.TermNameResolver;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineAvailability;
import org.chancery.engine.ModelService;
import org.chancery.engine.ShardRegistry;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.TreeHead;
import tools.jackson.databind.JsonNode;

/** Shows the voters, tree head, checkpoint and entries. The shard and the list position are in the URL. */
@Route("ledger")
@PermitAll
public class LedgerView extends AbstractConsoleView implements BeforeEnterObserver {

    private final transient ShardRegistry shards;
    private final transient ModelTextCache texts;
    private final transient DateTimeFormats time;
    private final Div shardSelector = new Div();
    private final Div status = new Div();
    private final Div entries = new Div();
    private transient ShardUrls shard;
    private transient Engine engine;
    private transient Ledger ledger;
    private LedgerEntryList list;
    private long before = Long.MAX_VALUE;

    public LedgerView(ShardRegistry shards, ModelTextCache texts, DateTimeFormats time, UiChangeBroadcaster live) {
        super("ledger.title");
        this.shards = shards;
        this.texts = texts;
        this.time = time;
        addClassName("wide");
        add(new H1(t("ledger.title")), Widgets.lead(t("ledger.lead")), shardSelector, status, entries);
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
        showStatus();
        showEntries();
    }

    private void refresh() {
        showStatus();
        if (before == Long.MAX_VALUE) {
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
        status.add(
                new H2(t("ledger.voters")),
                voterTable(ledgerStatus),
                new LedgerWitnessList(ledger.witnesses(), shard, time, findingRenderer()),
                checkpointSection(ledger.publishedCheckpoint()));
    }

    private ConformanceFindingRenderer findingRenderer() {
        Map<String, String> definitions = definitions();
        return new ConformanceFindingRenderer(
                engine.certifications()::describe,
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
        list = new LedgerEntryList(ledger, shard, time, elementNames(), before);
        entries.add(new H2(t("ledger.entries")), list);
    }

    /** Returns the definition ids by process key and version. */
    private Map<String, String> definitions() {
        return engine.models().versions().stream()
                .collect(Collectors.toMap(
                        version -> version.key() + ' ' + version.version(),
                        ModelService.Version::definitionId,
                        (a, b) -> a));
    }

    /** Resolves element names if the entry identifies their deployed process. */
    private BiFunction<JsonNode, JsonNode, String> elementNames() {
        Map<String, String> definitions = definitions();
        return (record, transition) -> {
            String element = transition.path("element").asString("");
            JsonNode source = transition.has("process")
                    ? transition
                    : record; // values shared by all transitions are stored on the record
            String definition = definitions.get(source.path("process").asString("")
                    + ' '
                    + source.path("version").asString(""));
            return definition == null || element.isEmpty()
                    ? element
                    : texts.elementName(definition, element, "", getLocale());
        };
    }

    /** Shortens the root hash for visual comparison; the tooltip has the full hash. */
    static Code shortHash(TreeHead head) {
        String hex = head.root().hex();
        Code code = new Code(hex.substring(0, 16) + "…");
        code.setTitle(hex);
        code.addClassName("hash");
        return code;
    }
}
