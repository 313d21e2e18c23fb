package org.chancery.camunda7;

import java.util.List;

/**
 * A line of the conversion report.
 *
 * @param code the section ({@code changed}, {@code dropped} or {@code manual}), a dot and the message's name
 */
public record ConversionReportLine(String file, String element, String code, List<String> arguments) {}
