package org.chancery.console.papers;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.function.Function;
import org.chancery.console.access.SignedIn;
import org.chancery.engine.EngineException;
import org.chancery.engine.Papers.Folder;

/** Shows a case's documents and comments. Only changed lists are redrawn, which preserves the user's input. */
class FolderPanel extends Div {

    private static final long serialVersionUID = 1;

    private final transient Folders with;
    private final String number;
    private final DocumentList documents;
    private final InternalStatusForm status;
    private final CommentList comments;
    private final Section internal;
    private final Div trouble = new Div();

    FolderPanel(Folders with, String number, Function<String, Component> heading) {
        this.with = with;
        this.number = number;
        addClassName("folder");
        documents = new DocumentList(with, number, this::show);
        status = new InternalStatusForm(with, number);
        comments = new CommentList(with, number, this::show);
        Paragraph hint = new Paragraph(getTranslation("papers.internal.hint"));
        hint.addClassName("hint");
        Section file = new Section(heading.apply(getTranslation("papers.documents")), trouble, documents);
        internal = new Section(heading.apply(getTranslation("papers.internal")), hint, status, comments);
        internal.addClassName("internal");
        internal.setVisible(false);
        trouble.getElement().setAttribute("role", "status");
        add(file, internal);
        show();
        with.live.refresh(this, this::show);
    }

    /** Shows read errors inline, so that they do not break the adjacent form. */
    private void show() {
        try {
            show(with.papers().folder(SignedIn.actor(), number));
            trouble.removeAll();
        } catch (EngineException refusal) {
            if (trouble.getComponentCount() == 0) {
                trouble.add(new Paragraph(with.refusals.text(refusal, getLocale())));
            }
        }
    }

    private void show(Folder folder) {
        documents.show(folder.documents(), folder.mayAttach(), folder.parties());
        internal.setVisible(folder.internal().isPresent());
        folder.internal().ifPresent(ours -> {
            status.show(ours.status());
            status.setVisible(folder.mayAttach());
            comments.show(ours.comments(), folder.parties());
        });
    }
}
