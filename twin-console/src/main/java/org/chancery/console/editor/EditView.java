package org.chancery.console.editor;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeLeaveEvent;
import com.vaadin.flow.router.BeforeLeaveEvent.ContinueNavigationAction;
import com.vaadin.flow.router.BeforeLeaveObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.console.shell.Addresses;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.DraftScreen;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.ModelFiles;

/** Edits a draft's files, one at a time. The URL may select a {@code file} and an {@code element} in it. */
@Route("workbench/edit")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class EditView extends DraftScreen implements BeforeLeaveObserver {

    private static final long serialVersionUID = 1;

    private final Div desk = new Div();
    private final FileBar bar;
    private final Div frame = new Div();
    private final Autosave autosave;
    private final FindingList findings;
    private final CommentList comments;

    private transient OpenDraft open;
    private transient Shown shown;
    private FileEditor editor;
    private boolean flushed;

    /** @param element the element in the URL, not any later selection */
    private record Shown(String draft, String file, String element, boolean editable) {}

    public EditView(Bench bench) {
        super(Tab.EDIT, bench);
        autosave = new Autosave(bench, this::saved, this::reopen);
        findings = new FindingList(bench, this::select, this::mark);
        comments = new CommentList(bench, this::attempt, this::select, this::mark);
        bar = new FileBar(file -> afterFlush(() -> go(file)), this::add, this::remove, autosave.state());
        frame.addClassName("edit-frame");
        Div remarks = new Div(findings, comments);
        remarks.addClassName("edit-remarks");
        desk.addClassName("edit-desk");
        desk.add(bar, autosave, frame, remarks);
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        attached.getUI().getPage().addJavaScript("context://console/edit.js");
    }

    @Override
    protected Component content(OpenDraft draft) {
        Shown before = shown;
        Shown wanted = new Shown(draft.id(), file(draft), parameter("element").orElse(""), draft.mayEdit());
        open = draft;
        shown = wanted;
        boolean behind = autosave.follow(draft);
        if (before == null
                || !before.draft().equals(wanted.draft())
                || !before.file().equals(wanted.file())) {
            openAnother();
        } else if ((behind || before.editable() != wanted.editable()) && editor != null) {
            editor.flush(this::reopen); // retain the latest input, even if saving it is rejected
        }
        if (!wanted.element().isEmpty() && (before == null || !before.element().equals(wanted.element()))) {
            select(wanted.element());
        }
        bar.show(editable(draft.files()), wanted.file(), wanted.editable(), main(draft));
        return desk;
    }

    /** Blocks navigation until unsaved changes are saved or explicitly discarded. */
    @Override
    public void beforeLeave(BeforeLeaveEvent event) {
        if (editor == null || flushed) {
            return;
        }
        boolean stays = event.getNavigationTarget() == EditView.class
                && event.getLocation()
                        .getQueryParameters()
                        .getSingleParameter("draft")
                        .equals(parameter("draft"));
        ContinueNavigationAction leaving = event.postpone();
        editor.flush(() -> {
            if (stays || autosave.mayBeLeft()) {
                leaving.proceed();
            } else {
                leaving.cancel();
            }
        });
    }

    private void openAnother() {
        frame.removeAll();
        editor = Editors.of(shown.file(), bench.people()).orElse(null);
        if (editor == null) {
            Paragraph none = new Paragraph(t("edit.no-editor"));
            none.addClassName("empty");
            frame.add(none);
        } else {
            editor.addClassName("file-editor");
            frame.add(editor);
        }
        reopen();
    }

    private void reopen() {
        ModelFiles files = autosave.handOut();
        if (editor != null) {
            editor.open(files, shown.file(), shown.editable(), new FileEditor.Listener() {
                @Override
                public void changed(Map<String, String> written) {
                    autosave.save(written);
                }

                @Override
                public void selected(String element) {
                    comments.about(element);
                }
            });
        }
        findings.check(open, shown.file());
        comments.show(open, shown.file());
    }

    private void saved() {
        showHead();
        comments.nameAnew();
        findings.check(open, shown.file());
    }

    private void select(String element) {
        if (editor != null) {
            editor.select(element);
        }
        comments.about(element);
    }

    private void mark() {
        if (editor != null) {
            editor.mark(Stream.concat(findings.marks().stream(), comments.marks().stream())
                    .filter(mark -> !mark.element().isEmpty())
                    .toList());
        }
    }

    /** Must be called only after the editor has been flushed. */
    private void go(String file) {
        flushed = true;
        try {
            Addresses.go(Tab.EDIT.address(open.id(), "file", file));
        } finally {
            flushed = false;
        }
    }

    private void add(NewFile kind, String name) {
        afterFlush(() -> {
            Map<String, String> files = kind.files(name);
            files.keySet().removeAll(open.files().texts().keySet());
            if (attempt(() -> open.save(files, Set.of()))) {
                go(kind.file(name));
            }
        });
    }

    private void remove() {
        afterFlush(() -> {
            if (attempt(() -> open.save(Map.of(), Set.of(shown.file())))) {
                autosave.forget(shown.file());
                go(main(open));
            }
        });
    }

    private void afterFlush(Runnable then) {
        if (editor == null) {
            then.run();
        } else {
            editor.flush(then);
        }
    }

    private String file(OpenDraft draft) {
        return parameter("file").filter(editable(draft.files())::contains).orElseGet(() -> main(draft));
    }

    /** Returns the service's main process, or else the first process or file; empty if the draft has no files. */
    private static String main(OpenDraft draft) {
        List<String> files = editable(draft.files());
        return Optional.of(draft.draft().service() + ".bpmn")
                .filter(files::contains)
                .or(() -> files.stream().filter(file -> file.endsWith(".bpmn")).findFirst())
                .or(() -> files.stream().findFirst())
                .orElse("");
    }

    private static List<String> editable(ModelFiles files) {
        return files.texts().keySet().stream()
                .filter(file -> !file.endsWith(ModelFiles.SCENARIO))
                .toList();
    }
}
