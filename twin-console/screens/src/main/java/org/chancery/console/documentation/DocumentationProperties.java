package org.chancery.console.documentation;

import java.nio.file.Path;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Documentation settings, under {@code chancery.documentation.*}.
 *
 * @param font a {@code .ttf} or {@code .ttc} file with Chinese characters, for PDF; if empty, common system fonts are
 *     tried; {@code fonts-droid-fallback} and {@code fonts-wqy-microhei} work, but Noto Sans CJK does not
 */
@ConfigurationProperties("chancery.documentation")
record DocumentationProperties(@DefaultValue("") String font) {

    List<Path> fonts() {
        return font.isBlank() ? PdfFontSet.SYSTEM_FONTS : List.of(Path.of(font));
    }
}
