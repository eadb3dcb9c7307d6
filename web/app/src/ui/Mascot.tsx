/** The Kodama mascot, a tree spirit. While offline only its sleeping face is shown. */
export function Mascot({
  asleep = false,
  className = "",
}: {
  readonly asleep?: boolean;
  readonly className?: string;
}) {
  return (
    <svg
      viewBox={asleep ? "62 26 116 128" : "0 0 240 202"}
      aria-hidden="true"
      className={className}
    >
      <g strokeLinejoin="round" strokeWidth="2" stroke="var(--ink-soft)">
        <path
          d="M62 160c1 14-2 25-14 33 10 1 17-1 23-4 6 5 15 7 24 7 8 0 12-4 18-4s11 5 22 5c9 0 15-5 21-8 8 5 19 6 28 4-11-8-15-19-14-33"
          fill="var(--ground)"
        />
        <ellipse cx="116" cy="160" rx="54" ry="13" fill="var(--raise)" />
      </g>
      <g fill="none" stroke="var(--edge)" strokeWidth="1.3" strokeLinecap="round">
        <path d="M82 177v8M104 180v7M140 180v6M160 176v9" />
        <ellipse cx="113" cy="160" rx="42" ry="9.5" />
        <ellipse cx="110" cy="160" rx="29" ry="6" />
      </g>
      <path
        d="M120 64c-27 0-46 19-46 44 0 14 6 26 16 34-1 7-4 12-9 16 10 1 19-2 25-7 4 1 9 2 14 2 27 0 46-20 46-45s-19-44-46-44z"
        fill="var(--ghost)"
        stroke="#1b211d"
        strokeWidth="2.4"
        strokeLinejoin="round"
      />
      <path d="M120 64c0-9 2-16 6-23" fill="none" stroke="var(--moss)" strokeWidth="2.4" />
      <path
        d="M126 41c7-11 20-13 29-9-4 11-18 16-29 9zM121 53c-6-9-16-11-24-7 4 9 15 13 24 7z"
        fill="var(--moss)"
      />
      <g fill="#e0907a" opacity=".45">
        <ellipse cx="97" cy="114" rx="6" ry="3.5" />
        <ellipse cx="143" cy="114" rx="6" ry="3.5" />
      </g>
      {asleep ? (
        <path
          d="M99 103q7 6 14 0M127 103q7 6 14 0M114 117h12"
          fill="none"
          stroke="#1b211d"
          strokeWidth="4.5"
          strokeLinecap="round"
        />
      ) : (
        <>
          <g fill="#1b211d">
            <circle cx="107" cy="101" r="3.4" />
            <circle cx="133" cy="101" r="3.4" />
            <ellipse cx="120" cy="115" rx="4.2" ry="5.4" />
          </g>
          <g fill="none" stroke="var(--moss)" strokeWidth="2.2" strokeLinecap="round">
            <path className="voice" d="M180 82a44 44 0 0 1 0 50M60 82a44 44 0 0 0 0 50" />
            <path
              className="voice [animation-delay:250ms]"
              d="M196 70a66 66 0 0 1 0 74M44 70a66 66 0 0 0 0 74"
            />
          </g>
        </>
      )}
    </svg>
  );
}
