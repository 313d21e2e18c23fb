package org.chancery.console.editor;

import com.vaadin.flow.component.ClientCallable;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.JsModule;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.dom.Element;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.console.shell.Texts;
import org.chancery.engine.ModelFiles;
import tools.jackson.databind.json.JsonMapper;

/**
 * Edits one type of draft file and its texts; {@code editor/file-element.js} is the client side. It only reports
 * changes and does not save them. It is placed in a scrolling box of fixed height.
 */
@JsModule("./editor/chancery-file-editors.js")
abstract class FileEditor extends Div {

    private static final long serialVersionUID = 1;
    private static final String WORDS = "org.chancery.console.editor.files";

    private final String kind;
    private final Element board;

    /** Incremented on each open. Changes from an earlier generation are ignored, as they would undo later ones. */
    private int opening;

    private transient Opened opened;

    /** The file contents as loaded or as last reported to the listener. */
    private transient Map<String, String> told;

    /** Called on the view's UI thread. */
    interface Listener {

        /**
         * Called shortly after the last of a series of changes.
         *
         * @param written the full content by file name; may include other files
         */
        void changed(Map<String, String> written);

        /** @param element id of an element, rule or field; empty if none is selected */
        void selected(String element);
    }

    /** @param text in the user's language */
    record Mark(String element, Kind kind, String text) {
        enum Kind {
            ERROR,
            WARNING,
            COMMENT
        }
    }

    /** Applies changes, by language and key, to the text files. */
    interface Wording {
        /** @return the content by file name */
        Map<String, String> with(Map<String, Map<String, String>> changes);
    }

    /** @param given the data that the client script needs in addition to the file */
    record Kit(Map<String, Object> given, Wording texts) {}

    private record Opened(String file, String content, Wording texts, boolean editable, Listener listener) {}

    /**
     * All changes since the file was opened.
     *
     * @param content null if the file is unchanged
     * @param texts may be null
     */
    private record Written(String content, Map<String, Map<String, String>> texts) {}

    /** @param kind determines the element name and the prefix of its message keys */
    FileEditor(String kind) {
        this.kind = kind;
        board = new Board(new Element("chancery-" + kind + "-editor")).getElement();
        getElement().appendChild(board);
    }

    abstract Kit kit(ModelFiles files, String file);

    /**
     * Opens a file, replacing the current one.
     *
     * @param files all of the draft's files, for resolving references
     */
    final void open(ModelFiles files, String file, boolean editable, Listener listener) {
        Kit kit = kit(files, file);
        opened = new Opened(file, files.texts().get(file), kit.texts(), editable, listener);
        told = new HashMap<>(files.texts());
        Map<String, Object> given = new HashMap<>(kit.given());
        given.putAll(Map.of("opening", ++opening, "file", file, "content", opened.content(), "editable", editable));
        board.callJsFunction("show", JsonMapper.shared().writeValueAsString(given));
    }

    /** Replaces the current markers. */
    final void mark(List<Mark> marks) {
        board.callJsFunction("mark", JsonMapper.shared().writeValueAsString(marks));
    }

    /** Selects an element, rule or field and scrolls it into view. */
    final void select(String element) {
        board.callJsFunction("select", element);
    }

    /** @param then runs after the listener has received all pending changes */
    final void flush(Runnable then) {
        board.callJsFunction("flush").then(sent -> then.run(), failed -> then.run());
    }

    /**
     * Builds the configuration of an editor that edits these texts and takes its messages from
     * {@code files.properties}.
     */
    final Kit kit(TextPair texts, Map<String, Object> more) {
        Map<String, String> words = words("all.", language());
        words.putAll(words(kind + ".", language()));
        Map<String, Object> given = new HashMap<>(more);
        given.putAll(Map.of("texts", texts.all(), "language", language().toString(), "words", words));
        return new Kit(given, texts::with);
    }

    final Locale language() {
        return getLocale().getLanguage().equals("en") ? Texts.ENGLISH : Texts.CHINESE;
    }

    static Map<String, String> words(String prefix, Locale language) {
        return ProcessKit.texts(WORDS, prefix, language);
    }

    private void take(Written written) {
        Map<String, String> files =
                new HashMap<>(opened.texts().with(written.texts() == null ? Map.of() : written.texts()));
        files.putIfAbsent(opened.file(), opened.content());
        if (written.content() != null) {
            files.put(opened.file(), written.content());
        }
        files.entrySet().removeIf(file -> file.getValue().equals(told.get(file.getKey())));
        told.putAll(files);
        if (!files.isEmpty()) {
            opened.listener().changed(files);
        }
    }

    private final class Board extends Component {

        private static final long serialVersionUID = 1;

        Board(Element element) {
            super(element);
        }

        @ClientCallable
        private void changed(int of, String written) {
            if (opened.editable() && of == opening) {
                take(JsonMapper.shared().readValue(written, Written.class));
            }
        }

        @ClientCallable
        private void selected(String element) {
            opened.listener().selected(element);
        }
    }
}
