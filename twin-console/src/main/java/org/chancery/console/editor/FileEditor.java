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
 * Edits one kind of a draft's files, and the texts that go with it; {@code editor/file-element.js} is its half in the
 * browser. It saves nothing itself: it tells what was changed. It is given a box of fixed height, which scrolls.
 */
@JsModule("./editor/chancery-file-editors.js")
abstract class FileEditor extends Div {

    private static final long serialVersionUID = 1;
    private static final String WORDS = "org.chancery.console.editor.files";

    private final String kind;
    private final Element board;

    /** Counts the files that were shown: what is told of an earlier one would undo what came since. */
    private int opening;

    private transient Opened opened;

    /** What the draft had, or was last told. */
    private transient Map<String, String> told;

    /** Is called within the screen's own thread. */
    interface Listener {

        /** Soon after the last change of several. @param written file name to whole content, of other files too */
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

    /** The files of texts with these changes: language to key to text. */
    interface Wording {
        /** @return file name to content */
        Map<String, String> with(Map<String, Map<String, String>> changes);
    }

    /** @param given what the script needs beside the file */
    record Kit(Map<String, Object> given, Wording texts) {}

    private record Opened(String file, String content, Wording texts, boolean editable, Listener listener) {}

    /**
     * All that differs from what was opened.
     *
     * @param content null if the file does not
     * @param texts or null
     */
    private record Written(String content, Map<String, Map<String, String>> texts) {}

    /** @param kind names the element, and begins the keys of its words */
    FileEditor(String kind) {
        this.kind = kind;
        board = new Board(new Element("chancery-" + kind + "-editor")).getElement();
        getElement().appendChild(board);
    }

    abstract Kit kit(ModelFiles files, String file);

    /**
     * Shows a file in place of what it showed.
     *
     * @param files all of the draft's, for what this one refers to
     */
    final void open(ModelFiles files, String file, boolean editable, Listener listener) {
        Kit kit = kit(files, file);
        opened = new Opened(file, files.texts().get(file), kit.texts(), editable, listener);
        told = new HashMap<>(files.texts());
        Map<String, Object> given = new HashMap<>(kit.given());
        given.putAll(Map.of("opening", ++opening, "file", file, "content", opened.content(), "editable", editable));
        board.callJsFunction("show", JsonMapper.shared().writeValueAsString(given));
    }

    /** In place of the marks that it has. */
    final void mark(List<Mark> marks) {
        board.callJsFunction("mark", JsonMapper.shared().writeValueAsString(marks));
    }

    /** Selects an element, rule or field, and brings it into sight. */
    final void select(String element) {
        board.callJsFunction("select", element);
    }

    /** @param then runs once the listener has been told of all that was changed so far */
    final void flush(Runnable then) {
        board.callJsFunction("flush").then(sent -> then.run(), failed -> then.run());
    }

    /** Of an editor that has these texts before it, and its words among those of {@code files.properties}. */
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
