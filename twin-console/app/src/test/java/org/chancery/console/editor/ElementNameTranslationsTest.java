package org.chancery.console.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Map;
import org.chancery.console.editor.ElementNameTranslations.Names;
import org.chancery.engine.api.model.ModelFiles;
import org.junit.jupiter.api.Test;

class ElementNameTranslationsTest {

    private static final ModelFiles FILES = ModelFiles.of(
                    DraftFileTemplate.PROCESS.createFiles("p", ModelFiles.of(Map.of())))
            .with(Map.of("p_en.properties", """
            # The steps \\
            element.a = First \\
                step
            element.c=Third
            element.d=Fourth
            title=P"""));

    private final ElementNameTranslations names = new ElementNameTranslations(FILES, "p.bpmn", Locale.ENGLISH);

    @Test
    void onlyTheLinesOfChangedNamesChange() {
        Map<String, String> files = names.apply(new Names(Map.of("a", "One", "b", "Two", "c", ""), Map.of()));
        assertThat(files.get("p_en.properties")).isEqualTo("""
                # The steps \\
                element.a=One
                element.b=Two
                element.d=Fourth
                title=P""");
        assertThat(files.get("p_zh_CN.properties")).isSameAs(FILES.texts().get("p_zh_CN.properties"));
    }

    @Test
    void noNameOrIdWritesAnotherText() {
        Map<String, String> hostile = Map.of("x=y", "a\ntitle=mine \\", "z", "\\u12");
        ModelFiles written = FILES.with(names.apply(new Names(Map.of(), hostile)));
        assertThat(new ElementNameTranslations(written, "p.bpmn", Locale.CHINA)
                        .read()
                        .orElseThrow()
                        .mine())
                .isEqualTo(Map.of("x=y", "a title=mine \\", "z", "\\u12"));
        assertThat(written.texts().get("p_zh_CN.properties"))
                .startsWith("title=p\n")
                .hasLineCount(3);
    }

    @Test
    void processWithoutTextsGetsNone() {
        ModelFiles bare = ModelFiles.of(FILES.filterBySuffix(".bpmn"));
        assertThat(new ElementNameTranslations(bare, "p.bpmn", Locale.ENGLISH)
                        .apply(new Names(Map.of("a", "A"), Map.of())))
                .isEmpty();
    }
}
