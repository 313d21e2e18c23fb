package org.chancery.console.editor;

import com.vaadin.flow.dom.Element;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.console.shell.Texts;
import org.chancery.engine.ModelFiles;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An editor that works in the browser, as {@code editor/file-element.js} has it, on one file and the texts it goes with. */
abstract class ScriptedEditor extends FileEditor {

    private static final long serialVersionUID = 1;
    private static final String WORDS = "org.chancery.console.editor.files";
    private static final String OPENING = "event.detail.opening";
    private static final String WRITTEN = "event.detail.written";
    private static final String SELECTED = "event.detail.id";

    private final String kind;
    private final Element board;

    /** Counts the files that were shown: what is told of an earlier one would undo what came since. */
    private int opening;

    private transient Opened opened;

    /** What the draft had, or was last told. */
    private final transient Map<String, String> told = new HashMap<>();

    private record Opened(String file, String content, TextPair texts, boolean editable, Listener listener) {}

    /**
     * All that differs from what was opened.
     *
     * @param content null if the file does not
     * @param texts language to key to text; or null
     */
    private record Written(String content, Map<String, Map<String, String>> texts) {}

    /** @param kind names the element, and begins the keys of its words */
    ScriptedEditor(String kind) {
        this.kind = kind;
        board = new Element("chancery-" + kind + "-editor");
        board.addEventListener("file-changed", event -> changed(event.getEventData()))
                .addEventData(OPENING)
                .addEventData(WRITTEN);
        board.addEventListener(
                        "file-selected",
                        event -> opened.listener()
                                .selected(event.getEventData().path(SELECTED).asString("")))
                .addEventData(SELECTED);
        getElement().appendChild(board);
    }

    /** The texts that are edited along with the file. */
    abstract TextPair texts(ModelFiles files, String file);

    /** What else its script needs. */
    Map<String, Object> kit(ModelFiles files) {
        return Map.of();
    }

    @Override
    public final void open(ModelFiles files, String file, boolean editable, Listener listener) {
        opened = new Opened(file, files.texts().get(file), texts(files, file), editable, listener);
        told.clear();
        told.putAll(files.texts());
        Map<String, String> words = words("all.", language());
        words.putAll(words(kind + ".", language()));
        Map<String, Object> given = new HashMap<>(kit(files));
        given.putAll(Map.of("opening", ++opening, "file", file, "content", opened.content(), "editable", editable));
        given.putAll(Map.of("texts", opened.texts().all(), "language", language().toString(), "words", words));
        board.callJsFunction("show", JsonMapper.shared().writeValueAsString(given));
    }

    @Override
    public final void mark(List<Mark> marks) {
        board.callJsFunction("mark", JsonMapper.shared().writeValueAsString(marks));
    }

    @Override
    public final void select(String element) {
        board.callJsFunction("select", element);
    }

    final Locale language() {
        return getLocale().getLanguage().equals("en") ? Texts.ENGLISH : Texts.CHINESE;
    }

    static Map<String, String> words(String prefix, Locale language) {
        return ProcessKit.texts(WORDS, prefix, language);
    }

    private void changed(JsonNode event) {
        if (!opened.editable() || event.path(OPENING).asInt(0) != opening) {
            return;
        }
        Written written = JsonMapper.shared().readValue(event.path(WRITTEN).asString(), Written.class);
        Map<String, String> files = new HashMap<>();
        files.put(opened.file(), written.content() == null ? opened.content() : written.content());
        files.putAll(opened.texts().with(written.texts() == null ? Map.of() : written.texts()));
        files.entrySet().removeIf(file -> file.getValue().equals(told.get(file.getKey())));
        told.putAll(files);
        if (!files.isEmpty()) {
            opened.listener().changed(files);
        }
    }
}
