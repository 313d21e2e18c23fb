package org.chancery.console.audit;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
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
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Screen;
import org.chancery.console.shell.ShardAddress;
import org.chancery.console.shell.ShardChoice;
import org.chancery.engine.AuditReport;
import org.chancery.engine.Engine;
import org.chancery.engine.Shards;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rebuilds a shard's state from its ledger and lists every cell of the live database that differs. */
@Route("audit")
@RolesAllowed({"AUDITOR", "ADMINISTRATOR"})
public class AuditView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;
    private static final Logger LOG = LoggerFactory.getLogger(AuditView.class);

    private final transient NodeAudit audit;
    private final transient Refusals refusals;
    private final transient OfficeTime time;
    private final transient Shards shards;
    private final transient LiveChanges live;
    private final Div choice = new Div();
    private final Div integrity = new Div();
    private final Div result = new Div();
    private final NativeButton run;
    private transient Engine engine;

    public AuditView(NodeAudit audit, Shards shards, Refusals refusals, OfficeTime time, LiveChanges live) {
        super("audit.title");
        this.audit = audit;
        this.refusals = refusals;
        this.time = time;
        this.shards = shards;
        this.live = live;
        addClassName("wide");
        Paragraph lead = new Paragraph(t("audit.lead"));
        lead.addClassName("lead");
        run = new NativeButton(t("audit.run"), click -> start());
        run.addClassNames("action", "primary");
        result.addClassName("audit-result");
        add(new H1(t("audit.title")), lead, choice, run, result, integrity);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        ShardAddress address = ShardAddress.in(event.getLocation());
        Engine chosen = shards.engine(address.shard());
        if (chosen == engine) {
            return;
        }
        engine = chosen;
        List.of(choice, result, integrity).forEach(Div::removeAll);
        run.setEnabled(true);
        choice.add(new ShardChoice(AuditView.class, shards, address));
        integrity.add(new IntegrityPanel(engine.integrity(), refusals, time, live));
    }

    private void start() {
        UI ui = UI.getCurrent();
        Locale locale = getLocale();
        Engine audited = engine;
        Optional<Instant> taken = audit.begin(audited, SignedIn.actor(), outcome -> tell(ui, audited, outcome, locale));
        result.removeAll();
        if (taken.isPresent()) {
            String text = t("audit.taken.text", time.minute(taken.get(), locale));
            result.add(new Notice(Notice.Kind.PROBLEM, t("audit.taken"), text));
            return;
        }
        run.setEnabled(false);
        ProgressBar progress = new ProgressBar();
        progress.setIndeterminate(true);
        progress.getElement().setAttribute("aria-label", t("audit.running"));
        result.add(new Paragraph(t("audit.running")), progress);
    }

    /** Called on the audit thread. The session lock delays the update until {@link #start} has returned. */
    private void tell(UI ui, Engine audited, NodeAudit.Outcome outcome, Locale locale) {
        Command answer = switch (outcome) {
            case NodeAudit.Outcome.Compared compared -> () -> show(compared.report());
            case NodeAudit.Outcome.Refused refused -> {
                Notice notice = refusals.notice(refused.why(), locale);
                yield () -> end(notice);
            }
        };
        try {
            ui.access(() -> {
                if (audited == engine) { // discard the result if the user has switched shards
                    answer.execute();
                }
            });
        } catch (UIDetachedException left) {
            LOG.debug("The audit finished after its view was closed", left);
        }
    }

    private void end(Notice notice) {
        result.removeAll();
        result.add(notice);
        run.setEnabled(true);
    }

    private void show(AuditReport report) {
        int count = report.differences().size();
        end(
                report.agrees()
                        ? new Notice(Notice.Kind.DONE, t("audit.agrees"), t("audit.agrees.text"))
                        : new Notice(Notice.Kind.PROBLEM, t("audit.differs", count), t("audit.differs.text")));
        Facts facts = new Facts()
                .fact(t("audit.head"), String.valueOf(report.head()))
                .fact(t("audit.tables"), String.valueOf(report.tables()))
                .fact(t("audit.rows"), String.valueOf(report.rows()))
                .fact(t("audit.erased"), String.valueOf(report.erasedFields()));
        if (report.behind() > 0) {
            facts.fact(t("audit.behind"), String.valueOf(report.behind()));
        }
        facts.addClassName("across");
        result.add(facts);
        if (count > 0) {
            result.add(new DifferenceRows(
                    t("audit.differences"),
                    List.of(t("audit.table"), t("audit.key"), t("audit.column"), t("audit.ledger"), t("audit.live")),
                    report.differences()));
        }
    }
}
