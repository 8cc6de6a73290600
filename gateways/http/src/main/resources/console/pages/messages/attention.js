// Signs that the user is busy with the rows of a list, so that they should stay in place.

import { useEffect, useRef, useState } from 'preact/hooks';

const AIMING_MS = 1500;

/** Tells whether the user has scrolled down past an element. */
export function useScrolledPast() {
  const element = useRef(/** @type {Element | null} */ (null));
  const [past, setPast] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      const { isIntersecting, boundingClientRect } = entries[entries.length - 1];
      setPast(!isIntersecting && boundingClientRect.top < innerHeight / 2);
    });
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return /** @type {const} */ ([element, past]);
}

/** Tells whether the pointer has just moved, and returns the handler for its moves. */
export function useAiming() {
  const [aiming, setAiming] = useState(false);
  const timer = useRef(0);
  const onMove = () => {
    setAiming(true);
    clearTimeout(timer.current);
    timer.current = setTimeout(() => setAiming(false), AIMING_MS);
  };
  return /** @type {const} */ ([aiming, onMove]);
}
