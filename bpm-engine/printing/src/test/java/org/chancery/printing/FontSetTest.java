package org.chancery.printing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class FontSetTest {

    @Test
    void bundledFontsHaveTheStandardCharactersAndAccentedLatin() {
        assertThat(FontSet.BUNDLED.findMissing("刘䶮 𫖯 Ürümqi Łukasz Nguyễn Иван"))
                .isEmpty();
    }

    @Test
    void lettersThatNoFontHasAreMissingButSymbolsAreNot() {
        assertThat(FontSet.describe(FontSet.BUNDLED.findMissing("𠮷田 ئ 😀 \uE123")))
                .isEqualTo("ئ (U+0626), \uE123 (U+E123), 𠮷 (U+20BB7)");
        assertThat(FontSet.BUNDLED.replaceMissingSymbols("好😀\u202Eab")).isEqualTo("好[U+1F600]ab");
    }

    @Test
    void fileThatIsNoFontIsNamed() {
        assertThatThrownBy(() -> new FontSet(List.of(Path.of("pom.xml"))).findMissing("a"))
                .hasMessageContaining("pom.xml");
    }
}
