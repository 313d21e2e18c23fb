package org.chancery.console.search;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextIndexTest {

    private final TextIndex index = new TextIndex();

    @BeforeEach
    void fill() {
        index.put("waste", "生活垃圾管理办法", "Household waste, ZC-2026-12");
        index.put("dogs", "养犬管理办法", "Keeping dogs. Owners must remove waste.");
        index.put("company", "Register a company, 注册公司", "");
    }

    @ParameterizedTest
    @CsvSource({"垃圾,waste", "犬,dogs", "管理 养犬,dogs", "DOG owner,dogs", "ｚｃ－２０２６－１２,waste"})
    void wordsAreFoundAnywhereInAnyCaseFormAndWidth(String words, String id) {
        assertThat(index.findAll(words)).containsExactly(id);
    }

    @Test
    void everyWordMustOccur() {
        assertThat(index.findAll("垃圾 养犬")).isEmpty();
        assertThat(index.findAll("household")).containsExactly("waste");
        assertThat(index.findAll("househald")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"How do I register my companies?", "我想注册一家公司", "compamy"})
    void phraseFindsTheClosestDocument(String phrase) {
        assertThat(index.findBest(phrase, 3)).containsExactly("company");
    }

    @Test
    void namesCountMoreThanTheBody() {
        index.put("bins", "Waste", "");

        assertThat(index.findBest("waste", 3)).startsWith("bins");
    }

    @Test
    void replacedAndRemovedTextsAreNotFound() {
        index.put("waste", "供热条例", "");
        index.remove("dogs");

        assertThat(index.findAll("管理")).isEmpty();
        assertThat(index.findAll("供热")).containsExactly("waste");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*", "\"(", "names:* OR /.+/", "\0", "\uD800"})
    void queriesHaveNoSyntax(String query) {
        assertThat(index.findAll(query)).isEmpty();
        assertThat(index.findBest(query.repeat(5_000), 3)).isEmpty();
    }
}
