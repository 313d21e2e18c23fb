package org.chancery.console.editor;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import org.chancery.console.shell.Notice;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;

/** Saves each change. Rejected changes are retained and shown with the error until they are saved or discarded. */
class Autosave extends Div {

    private static final long serialVersionUID = 1;

    private final transient Bench bench;
    private final transient Runnable saved;
    private final transient Runnable givenUp;
    private final Span state = new Span();
    private final Span word = new Span();

    private transient OpenDraft open;
    private transient Unsaved unsaved = new Unsaved();

    /** True if the last error is temporary, such as a lost quorum or a save from another window. */
    private boolean passing;

    private String reason = "";

    /** @param givenUp called when changes are discarded; must show the saved draft */
    Autosave(Bench bench, Runnable saved, Runnable givenUp) {
        this.bench = bench;
        this.saved = saved;
        this.givenUp = givenUp;
        addClassName("edit-unsaved");
        Span saving = new Span(getTranslation("edit.saving"));
        saving.addClassName("saving"); // only the browser knows about a save in progress, so CSS shows it
        word.addClassName("settled");
        state.add(saving, word);
        state.setId("save-state");
        state.getElement().setAttribute("role", "status");
        bench.live().refresh(this, () -> {
            if (passing) {
                attempt();
            }
        });
    }

    /** Returns the short save status for the toolbar. */
    Component state() {
        return state;
    }

    /** @return whether the draft's files differ from those that the editor loaded or wrote */
    boolean follow(OpenDraft draft) {
        open = draft;
        boolean behind = unsaved.isBehind(draft.files());
        showState();
        if (behind && passing) {
            attempt();
        }
        return behind;
    }

    /** Returns the draft's files with the unsaved changes applied. */
    ModelFiles handOut() {
        return unsaved.upon(open.files());
    }

    void save(Map<String, String> written) {
        unsaved.write(written);
        attempt();
    }

    void forget(String file) {
        unsaved.forget(file);
        showState();
    }

    /** Returns whether everything is saved, and shows the reason if not. */
    boolean mayBeLeft() {
        if (!unsaved.texts().isEmpty()) {
            tell("edit.unsaved.stay");
        }
        return unsaved.texts().isEmpty();
    }

    private void attempt() {
        Set<String> overtaken = unsaved.overtakenIn(open.files());
        if (overtaken.isEmpty()) {
            write();
        } else {
            refused(getTranslation("edit.unsaved.overtaken", String.join(", ", overtaken)), false);
        }
    }

    private void write() {
        try {
            open.save(unsaved.texts(), Set.of());
        } catch (EngineException refusal) {
            refused(
                    bench.refusals().text(refusal, getLocale()),
                    refusal instanceof EngineException.NoQuorum
                            || refusal instanceof EngineException.NotCurrent
                            || refusal instanceof EngineException.AlreadyDone
                            || refusal instanceof EngineException.UnknownOutcome);
            return;
        }
        unsaved.saved();
        showState();
        saved.run();
    }

    private void refused(String why, boolean passes) {
        boolean known = why.equals(reason);
        reason = why;
        passing = passes;
        showState();
        if (!known) { // otherwise screen readers would announce it on every keystroke
            tell("edit.unsaved");
        }
    }

    private void tell(String title) {
        Div ways = new Div(button("edit.unsaved.retry", "save-again", this::write));
        unsaved.texts().keySet().forEach(file -> ways.add(download(file)));
        ways.add(button("edit.unsaved.give-up", "give-up", () -> {
            unsaved = new Unsaved();
            showState();
            givenUp.run();
        }));
        removeAll();
        add(new Notice(Notice.Kind.PROBLEM, getTranslation(title), reason, ways));
    }

    private void showState() {
        String code = !unsaved.texts().isEmpty() ? "unsaved" : open.mayEdit() ? "saved" : "read-only";
        state.getElement().setAttribute("data-state", code);
        word.setText(getTranslation("edit.state." + code));
        if (unsaved.texts().isEmpty()) {
            passing = false;
            reason = "";
            removeAll();
        }
    }

    private Anchor download(String file) {
        Unsaved kept = unsaved;
        DownloadHandler latest = DownloadHandler.fromInputStream(request -> {
            byte[] bytes = kept.texts().getOrDefault(file, "").getBytes(StandardCharsets.UTF_8);
            return new DownloadResponse(
                    new ByteArrayInputStream(bytes), file, "application/octet-stream", bytes.length);
        });
        return new Anchor(latest, getTranslation("edit.unsaved.download", file));
    }

    private NativeButton button(String key, String id, Runnable act) {
        NativeButton button = new NativeButton(getTranslation(key), click -> act.run());
        button.setId(id);
        button.addClassName("action");
        return button;
    }
}
