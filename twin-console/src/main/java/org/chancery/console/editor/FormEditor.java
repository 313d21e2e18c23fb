package org.chancery.console.editor;

import com.vaadin.flow.component.dependency.NpmPackage;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.Texts;
import org.chancery.engine.ModelFiles;

/** Edits a form in the form-js editor. Field labels are stored in the texts of the process that uses the form. */
@NpmPackage(value = "@bpmn-io/form-js-editor", version = "1.23.0")
final class FormEditor extends FileEditor {

    private static final long serialVersionUID = 1;
    private static final Pattern SUBJECT = Pattern.compile("\"subject\"\\s*:\\s*\"(?!each\")(\\w{1,64})\"");

    FormEditor() {
        super("form");
    }

    @Override
    Kit kit(ModelFiles files, String file) {
        return kit(TextPair.ofForm(files, file), offers(files));
    }

    private Map<String, Object> offers(ModelFiles files) {
        return Map.of(
                "sayings",
                ProcessKit.texts("org.chancery.console.messages", "form.", language()),
                "fresh",
                Stream.of(Texts.CHINESE, Texts.ENGLISH)
                        .collect(Collectors.toMap(Object::toString, language -> words("form.fresh.", language))),
                "subjects",
                files.ending(".form").values().stream()
                        .flatMap(form -> SUBJECT.matcher(form).results())
                        .map(found -> found.group(1))
                        .distinct()
                        .toList());
    }
}
