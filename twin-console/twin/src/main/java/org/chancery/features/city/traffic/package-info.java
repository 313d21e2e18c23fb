/** Traffic plans in the twin: the detectors' counts, stored forecasts, the periods of a plan, and its measured effect. */
package org.chancery.features.city.traffic;
