/** Reports as a feature module. See the README. */
package org.chancery.features.reports;
