package org.chancery.console.shell;

import java.nio.file.Path;
import java.util.HexFormat;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Office appearance settings, under {@code chancery.office.*}.
 *
 * @param nameZh the Chinese name in page headers and titles; empty for the product's name
 * @param nameEn the English name in page headers and titles; empty for the product's name
 * @param logo a PNG or SVG file of at most 50 KB, shown in a square in the header
 * @param colour the header's background, such as `#12304f`; it must be dark enough for light text
 */
@ConfigurationProperties("chancery.office")
public record OfficeProperties(
        @DefaultValue("") String nameZh,
        @DefaultValue("") String nameEn,
        @DefaultValue("") Path logo,
        @DefaultValue("") String colour) {

    /** The relative luminance up to which the header's palest text has a contrast of 4.5 (WCAG 2.2, 1.4.3). */
    private static final double MAX_LUMINANCE = 0.107;

    public OfficeProperties {
        if (!colour.isEmpty() && (!colour.matches("#\\p{XDigit}{6}") || luminance(colour) > MAX_LUMINANCE)) {
            throw new IllegalArgumentException("chancery.office.colour must be a dark colour in the form #12304f");
        }
    }

    private static double luminance(String colour) {
        byte[] rgb = HexFormat.of().parseHex(colour.substring(1));
        return 0.2126 * linear(rgb[0]) + 0.7152 * linear(rgb[1]) + 0.0722 * linear(rgb[2]);
    }

    private static double linear(byte channel) {
        double value = Byte.toUnsignedInt(channel) / 255.0;
        return value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
    }
}
