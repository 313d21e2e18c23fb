/** How soon an applicant is told. */
package org.chancery.perf.notices;
