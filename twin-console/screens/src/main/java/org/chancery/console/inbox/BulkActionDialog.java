package org.chancery.console.inbox;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.dom.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.BackgroundTask;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.task.BulkTaskOperation;
import org.chancery.engine.api.task.BulkTaskOperation.Action;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.InboxService.FilterOptions;
import org.chancery.engine.api.task.UserTaskService;

/**
 * Applies one action to the selected tasks: shows the exact request and its dry run, the progress, the result and undo.
 */
@Tag("dialog")
class BulkActionDialog extends HtmlContainer {

    /** Maximum number of rejected tasks listed per reason. */
    private static final int MAX_LISTED_PER_REASON = 200;

    private static final long PROGRESS_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final transient InboxService inboxService;
    private final transient InboxFormatter formatter;
    private final transient ErrorMessages errors;
    private final transient Actor actor = CurrentUser.actor();
    private final H2 title = new H2();
    private final Div inputArea = new Div();
    private final Div body = new Div();
    private final Div buttons = Widgets.box("inbox-buttons");
    private final AtomicBoolean stopped = new AtomicBoolean();
    private boolean started;

    /** The operation whose dry run result is awaited, or null. */
    private transient volatile BulkTaskOperation pendingDryRun;

    /** @param onClose receives whether the action was started */
    BulkActionDialog(
            InboxService inboxService, InboxFormatter formatter, ErrorMessages errors, Consumer<Boolean> onClose) {
        this.inboxService = inboxService;
        this.formatter = formatter;
        this.errors = errors;
        addClassName("bulk");
        title.setId("bulk-title");
        getElement().setAttribute("aria-labelledby", "bulk-title");
        body.getElement().setAttribute("role", "status");
        add(title, inputArea, body, buttons);
        addAttachListener(attached -> getElement().callJsFunction("showModal"));
        addDetachListener(detached -> stopped.set(true));
        getElement().addEventListener("close", close -> {
            removeFromParent();
            onClose.accept(started);
        });
    }

    /** @param colleagues ids of the persons to whom tasks may be reassigned */
    void open(Action action, InboxLocation location, FilterOptions choices, List<String> colleagues) {
        title.setText(formatter.t("inbox.bulk.title." + action));
        Consumer<String> dryRun = to -> {
            TaskSelection selection = location.selection();
            BulkTaskOperation.Request request =
                    new BulkTaskOperation.Request(action, to, location.filter(), selection.all(), selection.tasks());
            startDryRun(BulkTaskOperation.of(inboxService, actor, request), describeRequest(request, choices));
        };
        if (action != Action.REASSIGN) {
            dryRun.accept("");
            return;
        }
        LabelledField to = LabelledField.select(
                "bulk-to",
                formatter.t("inbox.bulk.to"),
                formatter.t("inbox.bulk.to.none"),
                colleagues,
                formatter::person);
        Runnable onChange = () -> {
            if (colleagues.contains(to.value())) {
                dryRun.accept(to.value());
            } else {
                pendingDryRun = null;
                show(new Paragraph(
                        formatter.t(colleagues.isEmpty() ? "inbox.bulk.to.unavailable" : "inbox.bulk.to.hint")));
                buttons.add(closeButton("inbox.bulk.cancel"));
            }
        };
        to.onChange(onChange);
        inputArea.add(to);
        onChange.run();
    }

    private Paragraph describeRequest(BulkTaskOperation.Request request, FilterOptions choices) {
        String list = String.join(" · ", formatter.describeFilter(request.filter(), choices));
        String which = !request.all()
                ? "inbox.bulk.which.ticked"
                : request.tasks().isEmpty() ? "inbox.bulk.which.all" : "inbox.bulk.which.except";
        Paragraph exact = new Paragraph(formatter.t(
                "inbox.bulk.request." + request.action(),
                formatter.t(which, list, request.tasks().size()),
                request.to().isEmpty() ? "" : formatter.person(request.to())));
        exact.addClassName("inset");
        return exact;
    }

    private void startDryRun(BulkTaskOperation bulk, Paragraph request) {
        pendingDryRun = bulk;
        show(request);
        Consumer<Integer> progress = addProgressBar("inbox.bulk.dry.progress", bulk.unvalidated());
        buttons.add(closeButton("inbox.bulk.cancel"));
        runInBackground(
                () -> runSteps(bulk::validateNext, () -> bulk.unvalidated() > 0 && pendingDryRun == bulk, progress),
                failure -> {
                    if (pendingDryRun == bulk) {
                        showDryRunResult(bulk, request, failure);
                    }
                });
    }

    private void showDryRunResult(BulkTaskOperation bulk, Paragraph request, Optional<EngineException> failure) {
        body.removeAll(); // leave the close button, which may have the focus
        if (failure.isPresent()) {
            body.add(request, errors.banner(failure.get(), formatter.locale()));
            return;
        }
        String summary = formatter.t(
                "inbox.bulk.dry",
                bulk.total(),
                bulk.remaining(),
                bulk.unchanged(),
                bulk.rejected().size());
        body.add(request, strong(summary), rejectionList(bulk), new Paragraph(formatter.t("inbox.bulk.dry.note")));
        if (bulk.remaining() > 0) {
            buttons.addComponentAsFirst(
                    primaryButton(formatter.t("inbox.bulk.go", bulk.remaining()), () -> run(bulk, true)));
        }
    }

    private void run(BulkTaskOperation bulk, boolean undoable) {
        started = true;
        stopped.set(false);
        inputArea.removeAll();
        show();
        Consumer<Integer> progress = addProgressBar("inbox.bulk.progress", bulk.remaining());
        NativeButton stop = new ActionButton("bulk-stop", formatter.t("inbox.bulk.stop"), () -> stopped.set(true));
        buttons.add(stop);
        stop.focus();
        runInBackground(
                () -> runSteps(bulk::executeNext, () -> bulk.remaining() > 0, progress),
                failure -> showResult(bulk, failure, undoable));
    }

    /** Adds a progress bar and returns a callback that updates it from any thread. */
    private Consumer<Integer> addProgressBar(String text, int total) {
        Element bar = new Element("progress").setAttribute("max", String.valueOf(total));
        bar.setAttribute("value", "0").setAttribute("aria-label", formatter.t("inbox.bulk.progress.label"));
        Paragraph label = new Paragraph(formatter.t(text, 0, total));
        label.getElement()
                .setAttribute("aria-hidden", "true"); // the bar is accessible; avoid four announcements a second
        body.add(label);
        body.getElement().appendChild(bar);
        return UI.getCurrent()
                .accessLater(
                        (Integer completed) -> {
                            bar.setAttribute("value", String.valueOf(completed));
                            label.setText(formatter.t(text, completed, total));
                        },
                        () -> stopped.set(true));
    }

    /** Runs the work on another thread, which has exclusive use of the operation. It stops when the dialog closes. */
    private static void runInBackground(
            Supplier<Optional<EngineException>> work, Consumer<Optional<EngineException>> onEnd) {
        BackgroundTask.run("bulk", work, onEnd, error -> onEnd.accept(Optional.of(error)));
    }

    private Optional<EngineException> runSteps(Runnable step, BooleanSupplier more, Consumer<Integer> progress) {
        long update = System.nanoTime();
        try {
            for (int completed = 1; more.getAsBoolean() && !stopped.get(); completed++) {
                step.run();
                if (System.nanoTime() - update > PROGRESS_INTERVAL_NANOS) {
                    update = System.nanoTime();
                    progress.accept(completed);
                }
            }
            return Optional.empty();
        } catch (EngineException failure) {
            return Optional.of(failure);
        } catch (RuntimeException e) { // otherwise the progress bar would hang
            return Optional.of(new EngineException.Failed("a bulk action", e));
        }
    }

    private void showResult(BulkTaskOperation bulk, Optional<EngineException> failure, boolean undoable) {
        Paragraph sum = strong(
                formatter.t("inbox.bulk.result", bulk.done(), bulk.rejected().size(), bulk.unchanged()));
        sum.setId("bulk-result");
        show(sum, rejectionList(bulk));
        failure.ifPresent(error -> body.add(errors.banner(error, formatter.locale())));
        if (bulk.remaining() > 0) {
            body.add(new Paragraph(formatter.t("inbox.bulk.left", bulk.remaining())));
            buttons.add(primaryButton(formatter.t("inbox.bulk.resume"), () -> run(bulk, undoable)));
        }
        if (undoable && bulk.done() > 0) {
            buttons.add(new ActionButton("bulk-undo", formatter.t("inbox.bulk.undo"), () -> {
                title.setText(formatter.t("inbox.bulk.undo.title"));
                run(bulk.undo(), false);
            }));
        }
        NativeButton close = closeButton("inbox.bulk.close");
        buttons.add(close);
        close.focus();
    }

    /** Groups the rejected tasks' cases by reason. */
    private Div rejectionList(BulkTaskOperation bulk) {
        Map<String, List<UserTaskService.Task>> byReason = new LinkedHashMap<>();
        bulk.rejected()
                .forEach(one -> byReason.computeIfAbsent(
                                errors.text(one.error(), formatter.locale()), reason -> new ArrayList<>())
                        .add(one.task()));
        Div reasons = Widgets.box("bulk-reasons");
        byReason.forEach((reason, tasks) -> {
            UnorderedList cases = new UnorderedList();
            tasks.stream()
                    .limit(MAX_LISTED_PER_REASON)
                    .forEach(task -> cases.add(new ListItem(
                            task.caseNumber() + " " + CaseWording.current().title(task, getLocale()))));
            if (tasks.size() > MAX_LISTED_PER_REASON) {
                cases.add(new ListItem(formatter.t("inbox.bulk.more", tasks.size() - MAX_LISTED_PER_REASON)));
            }
            reasons.add(new NativeDetails(formatter.t("inbox.bulk.reason", tasks.size(), reason), cases));
        });
        return reasons;
    }

    private void show(Component... parts) {
        body.removeAll();
        buttons.removeAll();
        body.add(parts);
    }

    private static Paragraph strong(String text) {
        return Widgets.styled(new Paragraph(text), "bulk-sum");
    }

    private NativeButton closeButton(String key) {
        return new ActionButton(
                "bulk-close", formatter.t(key), () -> getElement().callJsFunction("close"));
    }

    private static NativeButton primaryButton(String text, Runnable action) {
        return new ActionButton("bulk-go", text, action).primary();
    }
}
