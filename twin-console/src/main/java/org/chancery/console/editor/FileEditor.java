package org.chancery.console.editor;

import com.vaadin.flow.component.html.Div;
import java.util.List;
import java.util.Map;
import org.chancery.engine.ModelFiles;

/**
 * Edits one kind of a draft's files. It saves nothing itself: it tells what was changed. It is given a box of fixed
 * height, which scrolls.
 *
 * <p>A child element that holds changes back in the browser has the attribute {@code data-unsent} meanwhile, and a method
 * {@code flush()} that sends them at once; it may return a promise.
 */
public abstract class FileEditor extends Div {

    private static final long serialVersionUID = 1;

    /**
     * Shows a file in place of what it showed.
     *
     * @param files all of the draft's, for what this one refers to
     * @param editable whether it may be changed
     */
    public abstract void open(ModelFiles files, String file, boolean editable, Listener listener);

    /** In place of the marks that it has. */
    public abstract void mark(List<Mark> marks);

    /** Selects an element, rule or field, and brings it into sight. */
    public abstract void select(String element);

    /** @param then runs once the listener has been told of all that was changed so far */
    public void flush(Runnable then) {
        getElement()
                .executeJs("return Promise.all([...this.children].map(child => child.flush?.())).then(() => true)")
                .then(sent -> then.run(), failed -> then.run());
    }

    /** Is called within the screen's own thread. */
    public interface Listener {

        /** Soon after the last change of several. @param written file name to whole content, of other files too */
        void changed(Map<String, String> written);

        /** @param element id of an element, rule or field; empty if none is selected */
        void selected(String element);
    }

    /** @param text in the user's language */
    public record Mark(String element, Kind kind, String text) {
        public enum Kind {
            ERROR,
            WARNING,
            COMMENT
        }
    }
}
