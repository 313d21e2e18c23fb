package org.chancery.console.audit;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.progressbar.ProgressBar;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.Command;
import jakarta.annotation.security.RolesAllowed;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.BackgroundTask;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ShardSelector;
import org.chancery.console.shell.ShardUrls;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;

/** Rebuilds a shard's state from its ledger and lists every cell of the live database that differs. */
@Route("audit")
@RolesAllowed({"AUDITOR", "ADMINISTRATOR"})
public class AuditView extends AbstractConsoleView implements BeforeEnterObserver {

    private final transient AuditRunner audit;
    private final transient ErrorMessages errors;
    private final transient DateTimeFormats time;
    private final transient ShardRegistry shards;
    private final transient UiChangeBroadcaster live;
    private final Div choice = new Div();
    private final Div integrity = new Div();
    private final Div result = Widgets.box("audit-result");
    private final NativeButton run;
    private transient Engine engine;

    public AuditView(
            AuditRunner audit,
            ShardRegistry shards,
            ErrorMessages errors,
            DateTimeFormats time,
            UiChangeBroadcaster live) {
        super("audit.title");
        this.audit = audit;
        this.errors = errors;
        this.time = time;
        this.shards = shards;
        this.live = live;
        addClassName("wide");
        Paragraph lead = Widgets.lead(t("audit.lead"));
        run = new ActionButton(t("audit.run"), this::start).primary();
        add(new H1(t("audit.title")), lead, choice, run, result, integrity);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        ShardUrls address = ShardUrls.from(event.getLocation());
        Engine selected = shards.engine(address.shard());
        if (selected == engine) {
            return;
        }
        engine = selected;
        List.of(choice, result, integrity).forEach(Div::removeAll);
        run.setEnabled(true);
        choice.add(new ShardSelector(AuditView.class, shards, address));
        integrity.add(new IntegrityPanel(engine.integrity(), errors, time, live));
    }

    private void start() {
        UI ui = UI.getCurrent();
        Locale locale = getLocale();
        Engine audited = engine;
        Optional<Instant> runningSince =
                audit.start(audited, CurrentUser.actor(), outcome -> onOutcome(ui, audited, outcome, locale));
        result.removeAll();
        if (runningSince.isPresent()) {
            String text = t("audit.taken.text", time.dateTime(runningSince.get(), locale));
            result.add(MessageBanner.problem(t("audit.taken"), text));
            return;
        }
        run.setEnabled(false);
        ProgressBar progress = new ProgressBar();
        progress.setIndeterminate(true);
        progress.getElement().setAttribute("aria-label", t("audit.running"));
        result.add(new Paragraph(t("audit.running")), progress);
    }

    /** Called on the audit thread. The session lock delays the update until {@link #start} has returned. */
    private void onOutcome(UI ui, Engine audited, AuditRunner.Outcome outcome, Locale locale) {
        Command update = switch (outcome) {
            case AuditRunner.Outcome.Completed compared -> () -> show(compared.report());
            case AuditRunner.Outcome.Failed failed -> {
                MessageBanner banner = errors.banner(failed.cause(), locale);
                yield () -> finish(banner);
            }
        };
        BackgroundTask.access(ui, () -> {
            if (audited == engine) { // discard the result if the user has switched shards
                update.execute();
            }
        });
    }

    private void finish(MessageBanner banner) {
        result.removeAll();
        result.add(banner);
        run.setEnabled(true);
    }

    private void show(AuditReport report) {
        int count = report.differences().size();
        finish(
                report.isConsistent()
                        ? MessageBanner.done(t("audit.agrees"), t("audit.agrees.text"))
                        : MessageBanner.problem(t("audit.differs", count), t("audit.differs.text")));
        KeyValueList facts = new KeyValueList()
                .addItem(t("audit.head"), String.valueOf(report.head()))
                .addItem(t("audit.tables"), String.valueOf(report.tables()))
                .addItem(t("audit.rows"), String.valueOf(report.rows()))
                .addItem(t("audit.erased"), String.valueOf(report.erasedFields()));
        if (report.behind() > 0) {
            facts.addItem(t("audit.behind"), String.valueOf(report.behind()));
        }
        facts.addClassName("across");
        result.add(facts);
        if (count > 0) {
            result.add(new AuditDifferenceTable(
                    t("audit.differences"),
                    List.of(t("audit.table"), t("audit.key"), t("audit.column"), t("audit.ledger"), t("audit.live")),
                    report.differences()));
        }
    }
}
